create table outbox (order_id text primary key, status text default 'pending', attempts int default 0,
                     locked_until timestamptz default now(), sent_at timestamptz);
