package dev.minos.drivers.preflight;

import dev.minos.system.Request;

/** A CAS by version without its read, so that the version can be outdated. Unsupported if the store compares values. */
public record VersionedWrite(Request.Cas cas, String version) implements Request {
    @Override
    public String key() {
        return cas.key();
    }

    @Override
    public String f() {
        return cas.f();
    }
}
