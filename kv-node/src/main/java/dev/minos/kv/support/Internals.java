package dev.minos.kv.support;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.reflect.Field;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Reaches the parts of Ratis that are not public. The module's README lists them. */
public final class Internals {
    private Internals() {}

    public static Object field(Object owner, String name) {
        try {
            return declared(owner, name).get(owner);
        } catch (ReflectiveOperationException e) {
            throw missing(owner, name, e);
        }
    }

    public static void set(Object owner, String name, Object value) {
        try {
            declared(owner, name).set(owner, value);
        } catch (ReflectiveOperationException e) {
            throw missing(owner, name, e);
        }
    }

    /** The field may be a superclass's. */
    private static Field declared(Object owner, String name) throws NoSuchFieldException {
        Field field = Stream.<Class<?>>iterate(owner.getClass(), Objects::nonNull, Class::getSuperclass)
                .flatMap(type -> Stream.of(type.getDeclaredFields()))
                .filter(one -> one.getName().equals(name))
                .findFirst()
                .orElseThrow(NoSuchFieldException::new);
        field.setAccessible(true);
        return field;
    }

    /** Calls the method with this name and number of parameters. An {@link IOException} leaves as an unchecked one. */
    public static @Nullable Object call(Object owner, String name, @Nullable Object... arguments) {
        try {
            Method method = Stream.of(owner.getClass().getDeclaredMethods())
                    .filter(one -> one.getName().equals(name) && one.getParameterCount() == arguments.length)
                    .findFirst()
                    .orElseThrow(NoSuchMethodException::new);
            method.setAccessible(true);
            return method.invoke(owner, arguments);
        } catch (InvocationTargetException e) {
            throw e.getCause() instanceof IOException failure
                    ? new UncheckedIOException(failure)
                    : new IllegalStateException(e.getCause());
        } catch (ReflectiveOperationException e) {
            throw missing(owner, name, e);
        }
    }

    private static IllegalStateException missing(Object owner, String name, Exception cause) {
        return new IllegalStateException(
                "this release of Ratis has no " + owner.getClass().getSimpleName() + "." + name, cause);
    }
}
