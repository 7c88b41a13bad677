# Preloaded by `ackboard try` in a run that is not judged. Logs which lines of the consumer send each request.
# This file loads no gem, not even json, because Bundler must choose their versions.
module AckboardLocations
  TRIAL_FOLDER = File.dirname(__dir__)
  LOG_PATH = File.join(TRIAL_FOLDER, "locations.log")
  LOG = File.open(File.writable?(LOG_PATH) ? LOG_PATH : File::NULL, "ab").tap { |file| file.sync = true }
  WORKING_FOLDER = "#{Dir.pwd}/"
  MOST_FRAMES = 80
  NAME_OF = Module.instance_method(:name)

  # A project can have its gems below its own folder, which can itself be below a folder named gems.
  def self.own_file?(path)
    return false if !path&.start_with?("/") || path.start_with?(TRIAL_FOLDER, RbConfig::CONFIG["rubylibprefix"])

    path.end_with?(".rb", ".ru", ".rake") && !path.delete_prefix(WORKING_FOLDER).match?(%r{(\A|/)(gems|vendor_ruby)/})
  end

  def self.quoted(text)
    escaped = text.dup.force_encoding("UTF-8").scrub(" ").gsub(/["\\\x00-\x1f]/) { |sign| format("\\u%04x", sign.ord) }
    %("#{escaped}")
  end

  def self.ports_of(socket)
    return [0, 0] if socket == :sqlite
    return socket if socket.is_a?(Array)

    require "socket" unless defined?(::BasicSocket)
    socket = BasicSocket.for_fd(socket).tap { |borrowed| borrowed.autoclose = false } if socket.is_a?(Integer)
    [socket.local_address.ip_port, socket.remote_address.ip_port]
  end

  def self.log
    socket, data = yield
    frames = caller_locations.select { |frame| own_file?(frame.absolute_path) }.first(MOST_FRAMES)
    stack = frames.map { |frame| "[#{quoted(frame.absolute_path)},#{frame.lineno}]" }.join(",")
    text = quoted(data.is_a?(String) ? data.byteslice(0, 400) : "")
    LOG.write(%({"ports":#{ports_of(socket)},"text":#{text},"stack":[#{stack}]}\n))
  rescue StandardError
    nil # A missing location must not disturb the consumer.
  end

  # Libraries make aliases of these methods, which a prepended module would turn into endless recursion.
  def self.patch(owner, names, describe)
    names.each do |name|
      is_private = owner.private_method_defined?(name)
      next unless is_private || owner.method_defined?(name)

      original = owner.instance_method(name)
      next if original.source_location&.first == __FILE__

      owner.alias_method(name, name) # silences the warning about a redefinition
      owner.define_method(name) do |*values, &block|
        AckboardLocations.log { describe.call(self, values.first) }
        original.bind(self).call(*values, &block)
      end
      owner.send(:ruby2_keywords, name) if owner.respond_to?(:ruby2_keywords, true)
      owner.send(:private, name) if is_private
    end
  end

  # The methods that send a request, and how to find its socket and its text. Database clients write in C.
  native = ->(client, text) { [client.socket, text] }
  postgres = %i[exec query exec_params exec_prepared prepare].flat_map { |name| [name, :"async_#{name}", :"sync_#{name}"] }
  CLIENTS = {
    "BasicSocket" => [%i[write write_nonblock syswrite send], ->(socket, data) { [socket, data] }],
    "OpenSSL::SSL::SSLSocket" => [%i[syswrite syswrite_nonblock], ->(socket, data) { [socket.to_io, data] }],
    "Net::HTTP" => [%i[connect], ->(http, _) { [[0, Integer(http.port)], ""] }],
    "PG::Connection" => [postgres + %i[send_query send_query_params send_query_prepared], native],
    "Mysql2::Client" => [%i[query prepare], native],
    "Mysql2::Statement" => [%i[execute], ->(statement, _) { statement.instance_variable_get(:@ackboard_request) }],
    "SQLite3::Statement" => [%i[step], ->(statement, _) { statement.remove_instance_variable(:@ackboard_request) }]
  }.freeze

  # A prepared statement tells neither its connection nor its text.
  module MysqlClient
    def self.remember(owner)
      prepare = owner.instance_method(:prepare)
      owner.alias_method(:prepare, :prepare)
      owner.define_method(:prepare) do |sql|
        prepare.bind(self).call(sql).tap { |statement| statement.instance_variable_set(:@ackboard_request, [socket, sql]) }
      end
    end
  end

  # A statement is logged at the first of its steps, and again when it is reused.
  module SqliteStatement
    def initialize(database, sql)
      super
      @ackboard_reset = @ackboard_request = [:sqlite, sql]
    end

    def reset!
      @ackboard_request = @ackboard_reset
      super
    end
  end

  TracePoint.new(:end) do |point|
    name = NAME_OF.bind(point.self).call
    next unless CLIENTS.key?(name)

    patch(point.self, *CLIENTS[name])
    MysqlClient.remember(point.self) if name == "Mysql2::Client" && point.self.method_defined?(:prepare)
    point.self.prepend(SqliteStatement) if name == "SQLite3::Statement"
  end.enable
end
