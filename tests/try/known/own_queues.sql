create table ledger (id serial primary key, payment text not null, amount int not null);
create table applied (payment text primary key);
create table jobs (id serial primary key, payload bytea not null);
create table job_states (job_id int primary key, status text not null default 'new', locked_until timestamptz not null default now());
create table job_runs (id serial primary key, job_id int not null, outcome text not null);
