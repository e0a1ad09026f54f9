#pragma once

#include <QTcpServer>
#include <QTcpSocket>
#include <QTest>

namespace flotilla::test {

/// Answers every request as the member with this id would answer GET /debug/vars.
class FakeMember : public QTcpServer {
public:
    explicit FakeMember(int id)
    {
        QVERIFY(listen(QHostAddress::LocalHost));
        connect(this, &QTcpServer::newConnection, this, [this, id] {
            QTcpSocket *socket = nextPendingConnection();
            connect(socket, &QIODevice::readyRead, this, [this, id, socket] {
                requests << socket->readAll().split('\r').front();
                const QByteArray body = "{\"raft.status\":{\"id\":\"" + QByteArray::number(id)
                                        + "\"," + QByteArray(status).replace('\'', '"') + "}}";
                socket->write("HTTP/1.1 200 OK\r\nContent-Length: "
                              + QByteArray::number(body.size()) + "\r\n\r\n" + body);
            });
        });
    }

    QByteArray status;
    QByteArrayList requests;
};

} // namespace flotilla::test
