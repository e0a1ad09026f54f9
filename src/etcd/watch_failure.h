#pragma once

#include <QList>
#include <QNetworkReply>
#include <QSslError>

#include <string>

namespace flotilla {

/// Returns the likely reason why a request to a watched member has failed, and what the user should
/// change. `errors` are the problems found with the member's certificate.
[[nodiscard]] std::string describeWatchFailure(QNetworkReply &reply,
                                               const QList<QSslError> &errors);

} // namespace flotilla
