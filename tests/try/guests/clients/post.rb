# post.rb MODE URL BODY KEY. The mode "sdk" turns off the proxy and loads its own authorities, as Stripe's SDK does.
require "net/http"

mode, url, body, key = ARGV
uri = URI(url)
http = mode == "sdk" ? Net::HTTP.new(uri.host, uri.port, nil) : Net::HTTP.new(uri.host, uri.port)
http.use_ssl = true
http.cert_store = OpenSSL::X509::Store.new if mode == "sdk"
http.post(uri.path, body, key.empty? ? {} : { "Idempotency-Key" => key }).value
