create table processed_message (subscriber_id text, message_id text, primary key (subscriber_id, message_id));
create table ledger (id bigserial primary key, order_id text not null, amount int not null);
