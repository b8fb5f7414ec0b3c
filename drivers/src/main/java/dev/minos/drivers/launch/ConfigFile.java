package dev.minos.drivers.launch;

import dev.minos.drivers.driver.Template;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * An entry of {@code files}. Its text is a template in which <code>{{word}}</code> stands for a literal <code>{word}</code>.
 *
 * @param name relative to the node's directory
 */
public record ConfigFile(String name, String text) {
    private static final Pattern LITERAL = Pattern.compile("\\{(\\{[a-z-]+(?:\\|[a-z0-9]+)?})}");

    /** The text between the literals. */
    public List<Template> templates() {
        List<Template> templates = new ArrayList<>();
        for (String part : LITERAL.split(text, -1)) {
            templates.add(new Template(part));
        }
        return templates;
    }

    String fill(Map<String, String> values) {
        StringBuilder filled = new StringBuilder();
        Matcher literal = LITERAL.matcher(text);
        for (Template template : templates()) {
            filled.append(template.fill(values)).append(literal.find() ? literal.group(1) : "");
        }
        return filled.toString();
    }
}
