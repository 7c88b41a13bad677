create table orders (id text primary key, status text);
create table payments (id text primary key, amount int);
create table invoices (id text, amount int);
create table received (id text, sender text, sent_at text, primary key (id, sender));
create table plans (id text primary key, status text, stage bigint);
create table accounts (id text primary key, days int default 0);
create table purchases (id text primary key, account text references accounts, paid boolean default false);
