package dev.minos.checker.internal.interpret;

import dev.minos.checker.Model;
import dev.minos.checker.Models;
import java.lang.reflect.Constructor;
import java.util.Objects;

/** Resolves {@code --model}: the name of a built-in model, or of a class on the class path. */
public final class ModelNames {
    private ModelNames() {}

    /**
     * Returns the model of that name.
     *
     * @throws IllegalArgumentException if there is no such model, or its class is unusable
     */
    public static Model<?> resolve(String name) {
        return resolve(name, "");
    }

    /** Returns the model of that name. In an error, {@code otherModels} follows the list of the built-in models. */
    public static Model<?> resolve(String name, String otherModels) {
        try {
            return Models.named(name);
        } catch (IllegalArgumentException unknown) {
            return load(name, unknown.getMessage() + otherModels);
        }
    }

    /**
     * Returns whether there is a class of this name. The built-in models have names that no class has by convention.
     */
    static boolean isClass(String name) {
        return ModelNames.class.getClassLoader().getResource(name.replace('.', '/') + ".class") != null;
    }

    private static Model<?> load(String name, String unknown) {
        try {
            Class<?> type = Class.forName(name, false, ModelNames.class.getClassLoader());
            if (!Model.class.isAssignableFrom(type)) {
                throw new IllegalArgumentException(
                        "the class " + name + " does not implement " + Model.class.getName());
            }
            Constructor<?> constructor = type.getDeclaredConstructor();
            constructor.trySetAccessible();
            return (Model<?>) constructor.newInstance();
        } catch (ClassNotFoundException e) {
            throw new IllegalArgumentException(unknown + "; a model class must be on MINOS_CLASSPATH", e);
        } catch (NoSuchMethodException e) {
            throw new IllegalArgumentException("the model " + name + " needs a constructor without parameters", e);
        } catch (ReflectiveOperationException | LinkageError e) {
            throw new IllegalArgumentException(
                    "the model " + name + " could not be created: " + Objects.requireNonNullElse(e.getCause(), e), e);
        }
    }
}
