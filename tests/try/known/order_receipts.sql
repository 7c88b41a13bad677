create table orders (id text primary key);
create table receipts (order_id text not null, amount integer not null);
create table jobs (id serial primary key, body jsonb not null, due timestamptz not null default now());
