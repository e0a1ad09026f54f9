#include "etcd/watch_failure.h"

#include "model/text/phrases.h"

#include <QSslConfiguration>

namespace flotilla {

namespace {

std::string certificateFailure(const QList<QSslError> &errors)
{
    const QSslError &first = errors.front();
    const std::string cause = first.errorString().toStdString();
    if (first.error() == QSslError::HostNameMismatch) {
        const QStringList names = first.certificate().subjectAlternativeNames().values();
        return phrase("Etcd", "the member's certificate is for other addresses; use one of: %1")
            .arg(names.join(QStringLiteral(", ")).toStdString());
    }
    if (first.error() == QSslError::CertificateExpired
        || first.error() == QSslError::CertificateNotYetValid)
        return phrase("Etcd",
                      "%1; renew the member's certificate, or correct this computer's clock")
            .arg(cause);
    return phrase("Etcd", "the member's certificate is not trusted (%1); name the CA certificate "
                          "that signed it (--cacert)")
        .arg(cause);
}

std::string statusFailure(int status, const QByteArray &body)
{
    if (body.contains("HTTP request to an HTTPS server"))
        return phrase("Etcd", "this port needs TLS; write https:// and name the certificates");
    if (status == 415)
        return phrase("Etcd", "this port serves only gRPC; use the address in the member's "
                              "--listen-client-http-urls (RKE2 and K3s: port 2382)");
    if (status == 404)
        return phrase("Etcd", "this port has no /debug/vars, as a peer or metrics port; use the "
                              "member's client port (usually 2379)");
    return phrase("Etcd", "HTTP status %1 (%2); use a member's client port, without a proxy")
        .arg(std::to_string(status), QString::fromUtf8(body.left(100)).simplified().toStdString());
}

/// Explains a failed https request. With TLS 1.3, a server rejects a client certificate after the
/// handshake, so a rejection can look like any other broken connection.
std::string tlsFailure(const QNetworkReply &reply)
{
    const QString cause = reply.errorString();
    const bool speaksTls = !reply.sslConfiguration().peerCertificate().isNull()
                           || reply.property("isEncrypted").toBool() || cause.contains(u"alert");
    if (!speaksTls)
        return phrase("Etcd", "this port does not speak TLS; write http://");
    if (reply.request().sslConfiguration().localCertificate().isNull())
        return phrase("Etcd", "the member ended the connection, and may need a client certificate; "
                              "name one and its key (--cert, --key)");
    if (cause.contains(u"alert"))
        return phrase("Etcd", "the member refuses the client certificate; name one that the CA in "
                              "its --trusted-ca-file has signed");
    return phrase("Etcd", "the member ended the connection; check the client certificate, or use "
                          "the address in its --listen-client-http-urls if it has one");
}

} // namespace

std::string describeWatchFailure(QNetworkReply &reply, const QList<QSslError> &errors)
{
    const QNetworkReply::NetworkError error = reply.error();
    if (!errors.isEmpty())
        return certificateFailure(errors);
    if (error == QNetworkReply::OperationCanceledError || error == QNetworkReply::TimeoutError)
        return phrase("Etcd", "no reply in time; check the address and the firewall. A member that "
                              "starts replies only once it has reached a majority");
    if (const int status = reply.attribute(QNetworkRequest::HttpStatusCodeAttribute).toInt())
        return statusFailure(status, reply.read(1000));
    if (error == QNetworkReply::ConnectionRefusedError)
        return phrase("Etcd", "connection refused; start the member, or use an address in its "
                              "--listen-client-urls");
    if (error == QNetworkReply::HostNotFoundError)
        return phrase("Etcd", "there is no such host; correct its name");
    const bool isReached = error == QNetworkReply::RemoteHostClosedError
                           || error == QNetworkReply::SslHandshakeFailedError
                           || error == QNetworkReply::ProtocolFailure
                           || reply.errorString().contains(u"SSL");
    if (!isReached)
        return phrase("Etcd", "%1; check the address and the network")
            .arg(reply.errorString().toStdString());
    if (reply.url().scheme() == u"https")
        return tlsFailure(reply);
    return phrase("Etcd", "the member ended the connection; write https:// if it uses TLS, or use "
                          "the address in its --listen-client-http-urls if it has one");
}

} // namespace flotilla
