create table orders (id text primary key, state text not null);
create table jobs (id serial primary key, body jsonb not null);
