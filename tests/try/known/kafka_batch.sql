create table ledger (payment_id text primary key, customer text, amount int);
create table wallets (customer text primary key, balance bigint);
create table unreadable (part int, position bigint, body bytea, primary key (part, position));
