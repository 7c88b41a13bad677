create table ledger (payment text primary key, amount int not null);
create table retries (payment text primary key, run_at timestamptz, failed_at timestamptz);
create table invoices (payment text primary key);
create table error_log (payment text);
