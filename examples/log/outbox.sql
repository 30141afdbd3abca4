-- The tables of outbox.py. The writer's database needs the first two, and the reader's needs the other two.

CREATE TABLE outbox (
    number  bigint GENERATED ALWAYS AS IDENTITY PRIMARY KEY,
    -- The id of the entry. Unlike the number, it is not used again after the database was restored from a backup.
    id      uuid NOT NULL DEFAULT gen_random_uuid(),
    -- A column of the type bytea would take the backslashes of a text for escapes.
    payload text NOT NULL CHECK (length(convert_to(payload, 'UTF8')) <= 59392),
    -- PostgreSQL would silently turn bytes into this form.
    CONSTRAINT payload_must_be_text_so_encode_bytes_as_base64 CHECK (payload !~ '^\\x[0-9a-f]*$')
);

-- The rows whose id was already used for another payload.
CREATE TABLE conflicts (LIKE outbox);

-- Any writer of the log may append any bytes.
CREATE TABLE inbox (
    number  bigint GENERATED ALWAYS AS IDENTITY PRIMARY KEY,
    member  text NOT NULL,
    payload bytea NOT NULL
);

CREATE TABLE positions (
    log      text PRIMARY KEY,
    position text NOT NULL
);
