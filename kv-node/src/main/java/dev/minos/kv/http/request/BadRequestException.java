package dev.minos.kv.http.request;

/** The client asked for something that does not exist or is too large; the message says what, for the client to read. */
public final class BadRequestException extends RuntimeException {
    private static final long serialVersionUID = 1;

    private final int status;

    public BadRequestException(String message) {
        this(400, message);
    }

    public BadRequestException(int status, String message) {
        super(message);
        this.status = status;
    }

    /** The heap holds no more large values that are on their way to or from clients. */
    public static BadRequestException busy() {
        return new BadRequestException(503, "this node is overloaded: too many large values are in transit; try again");
    }

    /** These words are protocol: on them Terraform splits its state into chunks, and Vault blames the value. */
    public static BadRequestException tooLarge(String reason) {
        return new BadRequestException(413, "the request is too large: " + reason);
    }

    public String sentence() {
        return String.valueOf(getMessage());
    }

    public int status() {
        return status;
    }
}
