# A Sidekiq job. With a payment as its argument, this adds one. BROKEN=1 leaves out the deduplication.
require "pg"
require "set"
require "sidekiq"

class Credit
  include Sidekiq::Worker
  sidekiq_options retry: ENV["RETRIES"].to_i if ENV["RETRIES"]
  FAILED = Set.new

  ONCE = "with new as (insert into applied values ($1) on conflict do nothing returning payment) " \
         "insert into ledger (payment, amount) select payment, 999 from new"
  ALWAYS = "insert into ledger (payment, amount) values ($1, 999)"

  def perform(payment)
    db = PG.connect(ENV["DATABASE_URL"])
    db.exec_params(ENV["BROKEN"] ? ALWAYS : ONCE, [payment])
  rescue PG::Error
    raise if FAILED.add?(payment) || !ENV["DROPS"]
  ensure
    db&.close
  end
end

Credit.perform_async(ARGV[0]) if $PROGRAM_NAME == __FILE__
