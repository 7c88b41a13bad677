create table subscriptions (id text primary key, is_due boolean not null default true);
create table ledger (subscription text not null, amount int not null);
