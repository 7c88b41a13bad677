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

OpenSslPointer<X509> new_certificate(EVP_PKEY* key) {
  constexpr long kDay = 86'400;
  constexpr std::array<unsigned char, 10> kName{"localhost"};
  OpenSslPointer<X509> certificate(X509_new(), X509_free);
  X509* const made = certificate.get();
  X509_set_version(made, 2);
  ASN1_INTEGER_set(X509_get_serialNumber(made), 1);
  X509_gmtime_adj(X509_getm_notBefore(made), -kDay);
  X509_gmtime_adj(X509_getm_notAfter(made), 7 * kDay);
  X509_set_pubkey(made, key);
  X509_NAME_add_entry_by_txt(X509_get_subject_name(made), "CN", MBSTRING_ASC, kName.data(), -1, -1, 0);
  X509_set_issuer_name(made, X509_get_subject_name(made));
  const OpenSslPointer<X509_EXTENSION> names(
      X509V3_EXT_conf_nid(nullptr, nullptr, NID_subject_alt_name, "DNS:localhost,IP:127.0.0.1"),
      X509_EXTENSION_free);
  if (X509_add_ext(made, names.get(), -1) == 0 || X509_sign(made, key, EVP_sha256()) == 0)
    throw std::runtime_error("cannot create a TLS certificate");
  return certificate;
}

}  // namespace

asio::ssl::context make_local_tls(const std::string& file) {
  static const auto key = new_tls_key();
  static const auto certificate = new_certificate(key.get());
  asio::ssl::context context(asio::ssl::context::tls_server);
  const OpenSslPointer<BIO> output(BIO_new_file(file.c_str(), "w"), BIO_free_all);
  if (!output || PEM_write_bio_X509(output.get(), certificate.get()) == 0 ||
      SSL_CTX_use_certificate(context.native_handle(), certificate.get()) != 1 ||
      SSL_CTX_use_PrivateKey(context.native_handle(), key.get()) != 1)
    throw std::runtime_error("cannot write the TLS certificate " + file);
  return context;
}

}  // namespace ackboard::trial
