"""post.py URL BODY KEY. It ignores proxy variables, verifies strictly, and has its own list of authorities."""
import http.client
import ssl
import sys

url, body, key = sys.argv[1:]
host, path = url.split("/", 3)[2:]
context = ssl.SSLContext(ssl.PROTOCOL_TLS_CLIENT)
context.verify_flags |= ssl.VERIFY_X509_STRICT
context.load_verify_locations(capath=".")
connection = http.client.HTTPSConnection(host, context=context)
connection.request("POST", "/" + path, body, {"Idempotency-Key": key})
sys.exit(connection.getresponse().status != 200)
