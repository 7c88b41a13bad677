# Preloaded by `ackboard try` when it mocks a host. Stripe's SDK, among others, turns off the proxy and brings its
# own certificate authorities. This file loads no library, because Bundler must choose their versions.
module AckboardClients
  def self.address(host, port)
    gateway = ENV["ACKBOARD_GATEWAY"]
    is_direct = !gateway || !host.is_a?(String) || host.start_with?("127.") ||
                ENV.fetch("ACKBOARD_DIRECT_HOSTS", "").split(",").include?(host) ||
                !ENV.fetch("ACKBOARD_GATEWAY_PORTS", "").split(",").include?(port.to_s)
    is_direct ? [host, port] : gateway.split("//").last.split(":")
  end

  # Net::HTTP calls one of these, depending on its version.
  module SocketClass
    def tcp(host, port, *rest, **named, &block)
      super(*AckboardClients.address(host, port), *rest, **named, &block)
    end
  end

  module TcpSocket
    def initialize(host, port, *rest, **named)
      super(*AckboardClients.address(host, port), *rest, **named)
    end
  end

  module SslSocket
    def initialize(socket, *rest, **named)
      context = rest.first
      store = context&.cert_store
      store = context.cert_store = OpenSSL::X509::Store.new if context && !store && !context.frozen?
      store.add_file(ENV["ACKBOARD_AUTHORITY"]) if store && !store.frozen? && ENV["ACKBOARD_AUTHORITY"]
      super
    end
  end

  PATCHES = {
    "Socket" => lambda do |socket|
      socket.singleton_class.prepend(SocketClass)
      TCPSocket.prepend(TcpSocket)
    end,
    "OpenSSL::SSL::SSLSocket" => ->(socket) { socket.prepend(SslSocket) }
  }
  NAME_OF = Module.instance_method(:name)

  TracePoint.new(:end) do |point|
    PATCHES.delete(NAME_OF.bind(point.self).call)&.call(point.self)
    point.disable if PATCHES.empty?
  end.enable
end
