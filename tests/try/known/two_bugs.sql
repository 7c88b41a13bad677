create table subscriptions (id text primary key, status text, synced_at timestamptz, renews text);
create table credits (id text, kind text, amount int, updated_at timestamptz, primary key (id, kind));
