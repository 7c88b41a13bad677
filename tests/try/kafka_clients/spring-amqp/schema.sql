create schema billing;
create table billing.processed_message (id text primary key);
create table billing.ledger (id bigserial primary key, order_id text not null, amount int not null);
