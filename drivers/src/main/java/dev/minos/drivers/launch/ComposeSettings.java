package dev.minos.drivers.launch;

import dev.minos.drivers.driver.Template;
import java.util.List;
import java.util.Map;

/**
 * What a system file says about running the store from a Compose file.
 *
 * @param store the shipped system whose images the project uses; empty if the file has its own credentials
 * @param nodes {@code SERVICE} or {@code SERVICE:PORT}; empty to find them
 * @param ports numbers inside the containers by port name, the client port first; 0 if unknown
 * @param rejoin arguments of a wiped node
 * @param membership whether members may be changed
 */
public record ComposeSettings(
        String store,
        List<String> nodes,
        Map<String, Integer> ports,
        List<Template> rejoin,
        Launch.Peers peers,
        boolean membership) {}
