#pragma once

#include <QTcpServer>
#include <QTcpSocket>
#include <QTest>

namespace flotilla::test {

/// Answers as the member with this id would answer GET /debug/vars, and a request for the list of members.
class FakeMember : public QTcpServer {
public:
    explicit FakeMember(int id)
    {
        QVERIFY(listen(QHostAddress::LocalHost));
        connect(this, &QTcpServer::newConnection, this, [this, id] {
            QTcpSocket *socket = nextPendingConnection();
            connect(socket, &QIODevice::readyRead, this, [this, id, socket] {
                const QByteArray request = socket->readAll().split('\r').front();
                if (request == "{}") // the body of the one before
                    return;
                requests << request;
                QByteArray body =
                    request.startsWith("POST")
                        ? "{'members':[" + list + "]}"
                        : "{'raft.status':{'id':'" + QByteArray::number(id) + "'," + status + "}}";
                body.replace('\'', '"');
                socket->write("HTTP/1.1 200 OK\r\nContent-Length: "
                              + QByteArray::number(body.size()) + "\r\n\r\n" + body);
            });
        });
    }

    QByteArray status;
    QByteArray list;
    QByteArrayList requests;
};

} // namespace flotilla::test
