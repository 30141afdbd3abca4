package io.quorate.crypto.ssh;

/** The accepted types of SSH keys. */
enum SshKeyType {
    ED25519("ssh-ed25519", false, false),
    ECDSA("ecdsa-sha2-nistp256", true, false),
    SECURITY_KEY_ED25519("sk-ssh-ed25519@openssh.com", false, true),
    SECURITY_KEY_ECDSA("sk-ecdsa-sha2-nistp256@openssh.com", true, true);

    private static final String REMEDY =
            ": create a key with ssh-keygen -t ed25519, or -t ed25519-sk for a security key";

    final String id;
    final boolean isEcdsa;
    final boolean isSecurityKey;

    SshKeyType(String id, boolean isEcdsa, boolean isSecurityKey) {
        this.id = id;
        this.isEcdsa = isEcdsa;
        this.isSecurityKey = isSecurityKey;
    }

    /** @throws IllegalArgumentException if the type is not accepted */
    static SshKeyType of(String id) {
        for (SshKeyType type : values()) {
            if (type.id.equals(id)) {
                return type;
            }
        }
        if (id.endsWith("-cert-v01@openssh.com")) {
            throw new IllegalArgumentException(
                    "SSH certificates are not accepted: use the key itself, not the file that ends with -cert.pub");
        }
        if (id.equals("ssh-rsa")) {
            throw new IllegalArgumentException("RSA keys are not accepted" + REMEDY);
        }
        throw new IllegalArgumentException("only SSH keys of the types Ed25519 and ECDSA P-256 are accepted" + REMEDY);
    }
}
