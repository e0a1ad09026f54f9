#pragma once

#include <QList>
#include <QNetworkReply>
#include <QSslError>

#include <string>

namespace flotilla {

/// Returns why a request to a watched member has failed, and what to change. errors: of the member's certificate.
[[nodiscard]] std::string describeWatchFailure(QNetworkReply &reply,
                                               const QList<QSslError> &errors);

} // namespace flotilla
