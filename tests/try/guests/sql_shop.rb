# An endpoint that records an event as seen and then credits it, in two commits.
require "webrick"

case ENV.fetch("DATABASE_URL", "")
when /\Apostgres/
  require "pg"
  def query(sql, id) = (@db ||= PG.connect(ENV["DATABASE_URL"])).exec_params(sql.sub("?", "$1"), [id]).to_a
when /\Amysql/
  require "mysql2"
  def query(sql, id)
    @db ||= Mysql2::Client.new(host: "127.0.0.1", port: ENV["MYSQL_PORT"], username: "root", database: "ackboard_test")
    @db.prepare(sql).execute(id).to_a
  end
else
  require "sqlite3"
  def query(sql, id) = (@db ||= SQLite3::Database.new(ENV["SHOP_DB"])).execute(sql, [id.encode("UTF-8")])
end

server = WEBrick::HTTPServer.new(BindAddress: "127.0.0.1", Port: ENV["PORT"])
server.mount_proc("/") do |request, _|
  id = request.body
  next if id.nil? || query("select id from seen where id = ?", id).any?

  query("insert into seen (id) values (?)", id) # place: first commit
  query("insert into credits (id) values (?)", id) # place: credit
end
server.start
