create table processed_message (subscriber_id text, message_id text, primary key (subscriber_id, message_id));
create table seen_message (message_id text);
create table ledger (id bigserial primary key, order_id text not null, amount int not null);
create table sale (id bigserial primary key, order_id text not null);
create table outbox_event (id uuid primary key default gen_random_uuid(), destination text, payload text);
