#include "try/core/net/local_tls.hpp"

#include <openssl/pem.h>
#include <openssl/x509v3.h>

namespace ackboard::trial {
namespace {

template <class Type>
using OpenSslPointer = std::unique_ptr<Type, void (*)(Type*)>;

OpenSslPointer<EVP_PKEY> new_tls_key() {
  const OpenSslPointer<EVP_PKEY_CTX> maker(EVP_PKEY_CTX_new_id(EVP_PKEY_EC, nullptr), EVP_PKEY_CTX_free);
  EVP_PKEY* key = nullptr;
  EVP_PKEY_keygen_init(maker.get());
  EVP_PKEY_CTX_ctrl_str(maker.get(), "ec_paramgen_curve", "P-256");
  if (EVP_PKEY_keygen(maker.get(), &key) <= 0) throw std::runtime_error("cannot create a TLS key");
  return {key, EVP_PKEY_free};
}

#ifdef ACKBOARD_HAS_PRELOADS
constexpr long kValidDays = 36'500;  // the trial of a monthly job skips many years
#else
constexpr long kValidDays = 397;
#endif

class Authority {
 public:
  Authority() {
    if (!certificate) throw std::runtime_error("cannot create a certificate authority");
  }

  // `names` has OpenSSL's syntax: "DNS:localhost,IP:127.0.0.1". Returns nullptr if it cannot.
  OpenSslPointer<X509> issue(const std::string& subject, const std::string& names) {
    return sign(subject, server_key.get(), certificate.get(),
                {{NID_subject_alt_name, names}, {NID_ext_key_usage, "serverAuth"}});
  }

 private:
  using Extensions = std::vector<std::pair<int, std::string>>;

  // Without an issuer, the certificate signs itself. Strict verifiers need both key identifiers.
  OpenSslPointer<X509> sign(const std::string& subject, EVP_PKEY* key, X509* issuer, Extensions extensions) {
    constexpr long kDay = 86'400;
    constexpr std::size_t kLongestSubject = 64;
    OpenSslPointer<X509> signed_one(X509_new(), X509_free);
    X509* const made = signed_one.get();
    if (issuer == nullptr) issuer = made;
    X509_set_version(made, 2);
    ASN1_INTEGER_set(X509_get_serialNumber(made), ++serial_);
    X509_gmtime_adj(X509_getm_notBefore(made), -kDay);
    X509_gmtime_adj(X509_getm_notAfter(made), kValidDays * kDay);
    X509_set_pubkey(made, key);
    const std::vector<unsigned char> name(subject.begin(), subject.end());
    X509_NAME_add_entry_by_txt(X509_get_subject_name(made), "CN", MBSTRING_ASC, name.data(),
                               static_cast<int>(std::min(name.size(), kLongestSubject)), -1, 0);
    X509_set_issuer_name(made, X509_get_subject_name(issuer));
    X509V3_CTX context{};
    X509V3_set_ctx(&context, issuer, made, nullptr, nullptr, 0);
    extensions.emplace_back(NID_subject_key_identifier, "hash");
    if (issuer != made) extensions.emplace_back(NID_authority_key_identifier, "keyid");
    bool is_complete = true;
    for (const auto& [kind, value] : extensions) {
      const OpenSslPointer<X509_EXTENSION> extension(
          X509V3_EXT_conf_nid(nullptr, &context, kind, value.c_str()), X509_EXTENSION_free);
      is_complete = is_complete && extension && X509_add_ext(made, extension.get(), -1) == 1;
    }
    if (!is_complete || X509_sign(made, key_.get(), EVP_sha256()) == 0) signed_one.reset();
    return signed_one;
  }

  long serial_ = 0;
  OpenSslPointer<EVP_PKEY> key_ = new_tls_key();

 public:
  const OpenSslPointer<EVP_PKEY> server_key = new_tls_key();
  const OpenSslPointer<X509> certificate =
      sign("Ackboard temporary authority", key_.get(), nullptr,
           {{NID_basic_constraints, "critical,CA:TRUE"}, {NID_key_usage, "critical,keyCertSign,cRLSign"}});
};

Authority& local_authority() {
  static Authority authority;
  return authority;
}

}  // namespace

asio::ssl::context make_local_tls(const std::string& file) {
  Authority& authority = local_authority();
  const OpenSslPointer<X509> certificate = authority.issue("localhost", "DNS:localhost,IP:127.0.0.1");
  asio::ssl::context context(asio::ssl::context::tls_server);
  const OpenSslPointer<BIO> output(BIO_new_file(file.c_str(), "w"), BIO_free_all);
  if (!certificate || !output || PEM_write_bio_X509(output.get(), authority.certificate.get()) == 0 ||
      SSL_CTX_use_certificate(context.native_handle(), certificate.get()) != 1 ||
      SSL_CTX_use_PrivateKey(context.native_handle(), authority.server_key.get()) != 1)
    throw std::runtime_error("cannot write the TLS certificate " + file);
  SSL_CTX_set_num_tickets(context.native_handle(),
                          0);  // they cost time, and a database client resumes no session
  return context;
}

// The key is on disk, so it belongs to an authority that no consumer trusts.
bool write_server_identity(const std::string& file) {
  Authority authority;
  const OpenSslPointer<X509> certificate = authority.issue("localhost", "DNS:localhost,IP:127.0.0.1");
  const OpenSslPointer<BIO> output(BIO_new_file(file.c_str(), "wx"), BIO_free_all);
  return certificate && output && PEM_write_bio_X509(output.get(), certificate.get()) == 1 &&
         PEM_write_bio_PrivateKey(output.get(), authority.server_key.get(), nullptr, nullptr, 0, nullptr,
                                  nullptr) == 1;
}

bool use_certificate_for(SSL* connection, const std::string& host) {
  const OpenSslPointer<X509> certificate = local_authority().issue(host, "DNS:" + host);
  return certificate && SSL_use_certificate(connection, certificate.get()) == 1;
}

std::string authority_certificate() {
  unsigned char* bytes = nullptr;
  const int size = i2d_X509(local_authority().certificate.get(), &bytes);
  std::string encoded(bytes, bytes + std::max(size, 0));
  OPENSSL_free(bytes);
  return encoded;
}

}  // namespace ackboard::trial
