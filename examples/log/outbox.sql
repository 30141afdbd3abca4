-- The tables of outbox.py. The writer's database needs the first, and the reader's needs the other two.

CREATE TABLE outbox (
    number  bigint GENERATED ALWAYS AS IDENTITY PRIMARY KEY,
    -- The id of the entry. Unlike the number, it is not used again after the database was restored from a backup.
    id      uuid NOT NULL DEFAULT gen_random_uuid(),
    payload bytea NOT NULL CHECK (length(payload) <= 59392)
);

CREATE TABLE inbox (
    number  bigint GENERATED ALWAYS AS IDENTITY PRIMARY KEY,
    member  text NOT NULL,
    payload bytea NOT NULL
);

CREATE TABLE positions (
    log      text PRIMARY KEY,
    position text NOT NULL
);
