<?xml version="1.0" encoding="utf-8"?>
<!DOCTYPE TS>
<TS version="2.1" language="zh_CN" sourcelanguage="en">
<context>
    <name>Action</name>
    <message>
        <source>the election timeout</source>
        <translation>选举超时</translation>
    </message>
    <message>
        <source>the heartbeat interval</source>
        <translation>心跳间隔</translation>
    </message>
    <message>
        <source>the no-op of new leaders</source>
        <translation>新领导者的 no-op</translation>
    </message>
    <message>
        <source>the most entries per message</source>
        <translation>每条消息的最大条目数</translation>
    </message>
    <message>
        <source>pre-vote</source>
        <translation>预投票</translation>
    </message>
    <message>
        <source>pipelining</source>
        <translation>流水线</translation>
    </message>
    <message>
        <source>the most unanswered messages</source>
        <translation>未回复消息的最大数量</translation>
    </message>
    <message>
        <source>the entries between two snapshots</source>
        <translation>两次快照之间的条目数</translation>
    </message>
    <message>
        <source>the entries kept after a snapshot</source>
        <translation>快照后保留的条目数</translation>
    </message>
    <message>
        <source>the bytes per part of a snapshot</source>
        <translation>快照每块的字节数</translation>
    </message>
    <message>
        <source>the wait for a new voter</source>
        <translation>等待新投票者的时间</translation>
    </message>
    <message>
        <source>catching up after a snapshot</source>
        <translation>快照之后的追赶</translation>
    </message>
    <message>
        <source>telling servers of their removal</source>
        <translation>通知服务器已被移除</translation>
    </message>
    <message>
        <source>the safety checks</source>
        <translation>安全性检查</translation>
    </message>
    <message>
        <source>the delay</source>
        <translation>延迟</translation>
    </message>
    <message>
        <source>the share of lost messages</source>
        <translation>消息丢失的比例</translation>
    </message>
    <message>
        <source>the share of duplicated messages</source>
        <translation>消息重复的比例</translation>
    </message>
    <message>
        <source>the share of reordered messages</source>
        <translation>消息乱序的比例</translation>
    </message>
    <message>
        <source>long delays of reordered messages</source>
        <translation>乱序消息的长延迟</translation>
    </message>
    <message>
        <source>the rule “%1”</source>
        <translation>规则“%1”</translation>
    </message>
    <message>
        <source>let leaders answer reads by lease</source>
        <translation>让领导者凭租约回复读请求</translation>
    </message>
    <message>
        <source>let leaders answer reads after a heartbeat</source>
        <translation>让领导者在一次心跳之后回复读请求</translation>
    </message>
    <message>
        <source>let leaders answer reads through the log</source>
        <translation>让领导者通过日志回复读请求</translation>
    </message>
    <message>
        <source>let leaders send entries at once</source>
        <translation>让领导者立即发送条目</translation>
    </message>
    <message>
        <source>let leaders send entries with heartbeats</source>
        <translation>让领导者随心跳发送条目</translation>
    </message>
    <message>
        <source>let members change by joint consensus</source>
        <translation>用联合共识做成员变更</translation>
    </message>
    <message>
        <source>let members change one at a time</source>
        <translation>用单步变更做成员变更</translation>
    </message>
    <message>
        <source>turn on %1</source>
        <translation>开启%1</translation>
    </message>
    <message>
        <source>turn off %1</source>
        <translation>关闭%1</translation>
    </message>
    <message>
        <source>set %1 to %2</source>
        <translation>把%1设为 %2</translation>
    </message>
    <message>
        <source>change nothing</source>
        <translation>不作更改</translation>
    </message>
    <message>
        <source>the link from %1 to %2</source>
        <translation>从 %1 到 %2 的链路</translation>
    </message>
    <message>
        <source>the link between %1 and %2</source>
        <translation>%1 与 %2 之间的链路</translation>
    </message>
    <message>
        <source>messages</source>
        <translation>消息</translation>
    </message>
    <message>
        <source>%1 messages</source>
        <translation>%1 消息</translation>
    </message>
    <message>
        <source>%1 from %2</source>
        <translation>来自 %2 的%1</translation>
    </message>
    <message>
        <source>%1 addressed to %2</source>
        <translation>发给 %2 的%1</translation>
    </message>
    <message>
        <source>%1 on %2</source>
        <translation>对 %2 %1</translation>
    </message>
    <message>
        <source>hold all messages</source>
        <translation>扣留所有消息</translation>
    </message>
    <message>
        <source>let messages arrive automatically</source>
        <translation>让消息自动送达</translation>
    </message>
    <message>
        <source>heal %1</source>
        <translation>修复%1</translation>
    </message>
    <message>
        <source>cut %1</source>
        <translation>断开%1</translation>
    </message>
    <message>
        <source>heal all links</source>
        <translation>修复所有链路</translation>
    </message>
    <message>
        <source>heal the links of %1</source>
        <translation>修复 %1 的链路</translation>
    </message>
    <message>
        <source>divide the network: %1</source>
        <translation>制造网络分区：%1</translation>
    </message>
    <message>
        <source>deliver all messages</source>
        <translation>送达所有消息</translation>
    </message>
    <message>
        <source>deliver %1</source>
        <translation>送达%1</translation>
    </message>
    <message>
        <source>drop all messages</source>
        <translation>丢弃所有消息</translation>
    </message>
    <message>
        <source>drop %1</source>
        <translation>丢弃%1</translation>
    </message>
    <message>
        <source>duplicate %1</source>
        <translation>复制%1</translation>
    </message>
    <message>
        <source>delay %1 by %2</source>
        <translation>把%1推迟 %2</translation>
    </message>
    <message>
        <source>move all clocks forward by %1</source>
        <translation>把所有时钟拨快 %1</translation>
    </message>
    <message>
        <source>move the clock of %2 forward by %1</source>
        <translation>把 %2 的时钟拨快 %1</translation>
    </message>
    <message>
        <source>let the cluster come to rest</source>
        <translation>让集群稳定下来</translation>
    </message>
    <message>
        <source>ask %1 to make %2 the voters</source>
        <translation>请 %1 把投票者改为 %2</translation>
    </message>
    <message>
        <source>add %1 as a learner</source>
        <translation>把 %1 添加为学习者</translation>
    </message>
    <message>
        <source>make the learner %1 a voter</source>
        <translation>把学习者 %1 变为投票者</translation>
    </message>
    <message>
        <source>remove the learner %1</source>
        <translation>移除学习者 %1</translation>
    </message>
    <message>
        <source>restart all crashed servers</source>
        <translation>重启所有崩溃的服务器</translation>
    </message>
    <message>
        <source>restart %1</source>
        <translation>重启 %1</translation>
    </message>
    <message>
        <source>give %1 the command %2</source>
        <translation>把命令 %2 交给 %1</translation>
    </message>
    <message>
        <source>let %1 send %2</source>
        <translation>让 %1 发送 %2</translation>
    </message>
    <message>
        <source>crash %1</source>
        <translation>使 %1 崩溃</translation>
    </message>
    <message>
        <source>pause %1</source>
        <translation>暂停 %1</translation>
    </message>
    <message>
        <source>resume %1</source>
        <translation>恢复 %1</translation>
    </message>
    <message>
        <source>rebuild %1 from the leader</source>
        <translation>从领导者重建 %1</translation>
    </message>
    <message>
        <source>delete the data of %1</source>
        <translation>删除 %1 的数据</translation>
    </message>
    <message>
        <source>let %1 save its state</source>
        <translation>让 %1 持久化状态</translation>
    </message>
    <message>
        <source>let %1 take a snapshot</source>
        <translation>让 %1 生成快照</translation>
    </message>
    <message>
        <source>let the election timer of %1 expire</source>
        <translation>让 %1 的选举计时器到期</translation>
    </message>
    <message>
        <source>let %1 send heartbeats</source>
        <translation>让 %1 发送心跳</translation>
    </message>
    <message>
        <source>cut all links of %1</source>
        <translation>断开 %1 的所有链路</translation>
    </message>
    <message>
        <source>start the new server %1</source>
        <translation>启动新服务器 %1</translation>
    </message>
    <message>
        <source>add the client %1</source>
        <translation>添加客户端 %1</translation>
    </message>
    <message>
        <source>let %1 hand its leadership over to %2</source>
        <translation>让 %1 把领导权转移给 %2</translation>
    </message>
    <message>
        <source>let saves block</source>
        <translation>让持久化阻塞服务器</translation>
    </message>
    <message>
        <source>let saves run in the background</source>
        <translation>让持久化在后台进行</translation>
    </message>
    <message>
        <source>let the cache be flushed every %1</source>
        <translation>让缓存每 %1 刷盘一次</translation>
    </message>
    <message>
        <source>remove the disk delay</source>
        <translation>取消磁盘延迟</translation>
    </message>
    <message>
        <source>set the disk delay to %1</source>
        <translation>把磁盘延迟设为 %1</translation>
    </message>
    <message>
        <source>cut the power of all servers</source>
        <translation>切断所有服务器的电源</translation>
    </message>
    <message>
        <source>cut the power of %1</source>
        <translation>切断 %1 的电源</translation>
    </message>
    <message>
        <source>make entry %2 in the file of %1 unreadable</source>
        <translation>让 %1 的文件中的条目 %2 无法读取</translation>
    </message>
    <message>
        <source>cut the last entry from the file of %1</source>
        <translation>从 %1 的文件中截去最后一个条目</translation>
    </message>
    <message>
        <source>cut the last %2 entries from the file of %1</source>
        <translation>从 %1 的文件中截去最后 %2 个条目</translation>
    </message>
    <message>
        <source>a message</source>
        <translation>一条消息</translation>
    </message>
    <message>
        <source>the %1</source>
        <translation>该 %1</translation>
    </message>
    <message>
        <source>move the clocks of %2 forward by %1</source>
        <translation>把 %2 的时钟向前拨 %1</translation>
    </message>
    <message>
        <source>continue with other random timeouts and delays</source>
        <translation>换用另一组随机超时和延迟继续</translation>
    </message>
    <message>
        <source>give %1 one %2 in the name of %3</source>
        <translation>以 %3 的名义给 %1 一条 %2</translation>
    </message>
    <message>
        <source>separate messages for the entries of each term</source>
        <translation>每个任期的条目分开发送</translation>
    </message>
    <message>
        <source>let servers save automatically</source>
        <translation>让服务器自动保存</translation>
    </message>
    <message>
        <source>certain %1</source>
        <translation>某些 %1</translation>
    </message>
    <message>
        <source>set election timers to expire together</source>
        <translation>将选举计时器设为同时到期</translation>
    </message>
    <message>
        <source>set election timers to expire one after another</source>
        <translation>将选举计时器设为依次到期</translation>
    </message>
    <message>
        <source>let every save be flushed at once</source>
        <translation>让每次持久化都立即刷盘</translation>
    </message>
    <message>
        <source>turn off automatic snapshots</source>
        <translation>关闭自动快照</translation>
    </message>
    <message>
        <source>let leaders wait for a new voter without a time limit</source>
        <translation>让领导者无限期等待新的投票者</translation>
    </message>
    <message>
        <source>turn on %1 rules</source>
        <translation>启用 %1 条规则</translation>
    </message>
    <message>
        <source>change %1 settings</source>
        <translation>更改 %1 项设置</translation>
    </message>
    <message>
        <source>cause a split vote</source>
        <translation>制造选票瓜分</translation>
    </message>
    <message>
        <source>add %1</source>
        <translation>添加 %1</translation>
    </message>
    <message>
        <source>remove %1</source>
        <translation>移除 %1</translation>
    </message>
    <message>
        <source>check quorum</source>
        <translation>多数派检查</translation>
    </message>
    <message>
        <source>the client timeout</source>
        <translation>客户端超时</translation>
    </message>
    <message>
        <source>let saves wait until they are requested</source>
        <translation>让持久化等到有请求时才进行</translation>
    </message>
</context>
<context>
    <name>Advice</name>
    <message>
        <source>entry %1 is committed</source>
        <translation>条目 %1 已提交</translation>
    </message>
    <message>
        <source>%1 is the leader</source>
        <translation>%1 成为领导者</translation>
    </message>
    <message>
        <source>%1 has caught up</source>
        <translation>%1 追上进度</translation>
    </message>
    <message>
        <source>%1 has its reply</source>
        <translation>%1 得到回复</translation>
    </message>
    <message>
        <source>No action is needed. If nothing else happens, %1 after %2.</source>
        <translation>不需要操作。如果没有别的事发生，%2 后%1。</translation>
    </message>
    <message>
        <source>If you do this and nothing else happens, %1 after %2:</source>
        <translation>如果这样做，且没有别的事发生，%2 后%1：</translation>
    </message>
    <message>
        <source>%1 first has to catch up; ask again then.</source>
        <translation>%1 先要追上进度；到那时再问。</translation>
    </message>
    <message>
        <source>So that %1, try:</source>
        <translation>要让%1，可以试试：</translation>
    </message>
    <message>
        <source>%1 %2 times</source>
        <translation>%1（%2 次）</translation>
    </message>
    <message>
        <source>No short way was found to commit entry %1.</source>
        <translation>没有找到提交条目 %1 的简短办法。</translation>
    </message>
    <message>
        <source>No short way was found to make %1 the leader.</source>
        <translation>没有找到让 %1 成为领导者的简短办法。</translation>
    </message>
    <message>
        <source>No short way was found to let %1 catch up.</source>
        <translation>没有找到让 %1 追上的简短办法。</translation>
    </message>
    <message>
        <source>No short way was found to get a reply for %1.</source>
        <translation>没有找到让 %1 得到回复的简短办法。</translation>
    </message>
</context>
<context>
    <name>AppendReplyCase</name>
    <message>
        <source>The terms in its log afterwards:</source>
        <translation>之后它的日志中的任期：</translation>
    </message>
    <message>
        <source>empty</source>
        <translation>空</translation>
    </message>
    <message>
        <source>Its commitIndex afterwards:</source>
        <translation>之后它的 commitIndex：</translation>
    </message>
    <message>
        <source>%1 has no entry at prevLogIndex %2, so it replies false (§5.3).</source>
        <translation>%1 在 prevLogIndex %2 处没有条目，所以回复 false（§5.3）。</translation>
    </message>
    <message>
        <source>Entry %1 of %2 has term %3, not prevLogTerm %4. So it replies false (§5.3).</source>
        <translation>%2 的条目 %1 的任期是 %3，而不是 prevLogTerm %4，所以它回复 false（§5.3）。</translation>
    </message>
    <message>
        <source>The message is not of an old term, and entry %1 of %2 has prevLogTerm. So it replies true, whatever follows that entry (§5.3).</source>
        <translation>消息的任期并不过时，且 %2 的条目 %1 的任期等于 prevLogTerm。所以无论该条目之后有什么，它都回复 true（§5.3）。</translation>
    </message>
    <message>
        <source>A server that replies false changes neither its log nor commitIndex (Figure 2).</source>
        <translation>回复 false 的服务器既不改变日志，也不改变 commitIndex（图 2）。</translation>
    </message>
    <message>
        <source>commitIndex rises to the smaller of leaderCommit, %1, and the index of the message&apos;s last entry, %2. It never falls (Figure 2).</source>
        <translation>commitIndex 提高到 leaderCommit（%1）与消息中最后一个条目的索引（%2）中较小的一个。它从不降低（图 2）。</translation>
    </message>
    <message>
        <source>Its entry %1 has another term than the new one. It deletes that entry and all that follow, and appends the new ones (§5.3).</source>
        <translation>它的条目 %1 与新条目的任期不同。它删除该条目及其后的所有条目，再追加新条目（§5.3）。</translation>
    </message>
    <message>
        <source>Nothing conflicts. It appends those entries that it does not have yet (§5.3).</source>
        <translation>没有冲突。它追加自己还没有的条目（§5.3）。</translation>
    </message>
    <message>
        <source>It has these entries already. Only a conflict deletes entries, so the later ones stay (§5.3).</source>
        <translation>它已经有这些条目。只有冲突才会删除条目，所以后面的条目保留（§5.3）。</translation>
    </message>
    <message>
        <source>entry %1 of term %2</source>
        <translation>任期 %2 的条目 %1</translation>
    </message>
    <message>
        <source>It carries %1.</source>
        <translation>它携带%1。</translation>
    </message>
    <message>
        <source>commitIndex never falls.</source>
        <translation>commitIndex 从不减小。</translation>
    </message>
    <message>
        <source>commitIndex stays %1. The smaller of leaderCommit, %2, and the index of the message&apos;s last entry, %3, is not higher (Figure 2).</source>
        <translation>commitIndex 保持为 %1。leaderCommit（%2）与消息中最后一个条目的索引（%3）中较小的那个并不比它大（图 2）。</translation>
    </message>
</context>
<context>
    <name>Argument</name>
    <message>
        <source>%1: entry %2 committed</source>
        <translation>%1：条目 %2 已提交</translation>
    </message>
    <message>
        <source>%1 in term %2</source>
        <translation>%1（任期 %2）</translation>
    </message>
    <message>
        <source>had entry %1</source>
        <translation>存有条目 %1</translation>
    </message>
    <message>
        <source>elected %1</source>
        <translation>选出了 %1</translation>
    </message>
    <message>
        <source>counted by %1</source>
        <translation>被 %1 计入</translation>
    </message>
    <message>
        <source>stored entry %1</source>
        <translation>存储了条目 %1</translation>
    </message>
    <message>
        <source>%1: committed</source>
        <translation>%1：已提交</translation>
    </message>
    <message>
        <source>voted %1</source>
        <translation>投给 %1</translation>
    </message>
    <message>
        <source>old voters: %1 of %2 agree</source>
        <translation>旧投票者：%2 个中 %1 个同意</translation>
    </message>
    <message>
        <source>new voters: %1 of %2 agree</source>
        <translation>新投票者：%2 个中 %1 个同意</translation>
    </message>
    <message>
        <source>voted %1 and %2</source>
        <translation>投给 %1 和 %2</translation>
    </message>
    <message>
        <source>Their voters have no server in common.</source>
        <translation>两者的投票者没有共同的服务器。</translation>
    </message>
    <message>
        <source>%1 voted for both.</source>
        <translation>%1 给两者都投了票。</translation>
    </message>
    <message>
        <source>lost entry %1</source>
        <translation>丢失了条目 %1</translation>
    </message>
    <message>
        <source>None of its voters had stored that entry.</source>
        <translation>它的投票者都没有存储过该条目。</translation>
    </message>
    <message>
        <source>entry %1 of term %3: on %2</source>
        <translation>条目 %1（任期 %3）：副本 %2</translation>
    </message>
    <message>
        <source>any later voters</source>
        <translation>以后任意一组投票者</translation>
    </message>
    <message>
        <source>in both</source>
        <translation>两边都有</translation>
    </message>
    <message>
        <source>The copies on %1 committed entry %3. Every later leader needs the vote of one of them, here of %2. None of them votes for a log that lacks it.</source>
        <translation>条目 %3 凭 %1 上的副本得以提交。以后的每个领导者都需要其中一台的选票，这里是 %2。它们都不会投票给缺少该条目的日志。</translation>
    </message>
    <message>
        <source>%6 committed entry %3 by counting the copies of entry %4, of its own term %5, on %1. Every later leader needs the vote of one of them, here of %2. None of them votes for a log that lacks entry %4.</source>
        <translation>%6 统计了自己任期 %5 的条目 %4 在 %1 上的副本，从而一并提交了条目 %3。以后的每个领导者都需要其中一台的选票，这里是 %2。它们都不会投票给缺少条目 %4 的日志。</translation>
    </message>
    <message>
        <source>Entry %1 is of the older term %2, so its copies alone commit nothing (Figure 8).</source>
        <translation>条目 %1 属于旧任期 %2，仅凭它自己的副本不能提交（图 8）。</translation>
    </message>
    <message>
        <source>%1 votes</source>
        <translation>得票 %1</translation>
    </message>
    <message>
        <source>%1: no-op committed</source>
        <translation>%1：no-op 已提交</translation>
    </message>
</context>
<context>
    <name>AssignmentReader</name>
    <message>
        <source>an assignment begins with one line such as: assignment &quot;Week 3&quot;</source>
        <translation>作业以这样的一行开头，且只有一行：assignment &quot;第 3 周&quot;</translation>
    </message>
    <message>
        <source>unknown word &quot;%1&quot;; use one of: %2</source>
        <translation>未知的词“%1”；请使用其中之一：%2</translation>
    </message>
    <message>
        <source>unknown word &quot;%1&quot;; did you mean &quot;%2&quot;?</source>
        <translation>未知的词“%1”；是不是“%2”？</translation>
    </message>
    <message>
        <source>write the title in quotes, such as: assignment &quot;Week 3&quot;</source>
        <translation>请把标题写在引号里，例如：assignment &quot;第 3 周&quot;</translation>
    </message>
    <message>
        <source>write one whole number, such as: seed 2027</source>
        <translation>请写一个整数，例如：seed 2027</translation>
    </message>
    <message>
        <source>name a kind, such as: questions electable count=3 grade=easy</source>
        <translation>请指定题型，例如：questions electable count=3 grade=easy</translation>
    </message>
    <message>
        <source>count must be a whole number from 1 to %1</source>
        <translation>count 必须是 1 到 %1 的整数</translation>
    </message>
    <message>
        <source>grade must be easy, medium or hard</source>
        <translation>grade 必须是 easy、medium 或 hard</translation>
    </message>
    <message>
        <source>an assignment can have at most %1 tasks; split it</source>
        <translation>一份作业最多有 %1 道题；请把它拆开</translation>
    </message>
    <message>
        <source>this is %1, not an assignment. An assignment is a text file that begins with a line such as: assignment &quot;Week 3&quot;</source>
        <translation>这是%1，不是作业。作业是文本文件，开头一行形如：assignment &quot;第 3 周&quot;</translation>
    </message>
    <message>
        <source>the assignment has no task; add a line such as: questions electable count=3</source>
        <translation>作业中没有题目；请添加一行，例如：questions electable count=3</translation>
    </message>
    <message>
        <source>the assignment cannot be read (%1); check the file name and the permissions</source>
        <translation>无法读取作业（%1）；请检查文件名和权限</translation>
    </message>
    <message>
        <source>The name is empty. Enter a name or a student number.</source>
        <translation>姓名为空。请输入姓名或学号。</translation>
    </message>
    <message>
        <source>A name can have at most %1 characters.</source>
        <translation>姓名最多有 %1 个字符。</translation>
    </message>
    <message>
        <source>the lesson does not come to its end; shorten it, and give each task an answer line</source>
        <translation>这节课无法运行到结尾；请缩短它，并为每个任务加一行 answer</translation>
    </message>
    <message>
        <source>Yes</source>
        <translation>是</translation>
    </message>
    <message>
        <source>No</source>
        <translation>否</translation>
    </message>
    <message>
        <source>this lesson does not run on Flotilla&apos;s own servers, so it cannot be graded; choose another one</source>
        <translation>这节课不在 Flotilla 自己的服务器上运行，因此无法评分；请另选一节</translation>
    </message>
    <message>
        <source>no answer to &quot;%1&quot; is right; change the question</source>
        <translation>“%1”没有正确答案；请修改问题</translation>
    </message>
    <message>
        <source>the lesson asks for no prediction; add an ask line</source>
        <translation>这节课没有要求预测；请加一行 ask</translation>
    </message>
    <message>
        <source>name a lesson by its number in the list, such as: lesson 8</source>
        <translation>请用列表中的编号指定课程，例如：lesson 8</translation>
    </message>
    <message>
        <source>You are S2: decision %1</source>
        <translation>你是 S2：第 %1 个决定</translation>
    </message>
    <message>
        <source>Lesson “%1”: prediction %2</source>
        <translation>课程“%1”：第 %2 个预测</translation>
    </message>
    <message>
        <source>Puzzle: %1</source>
        <translation>谜题：%1</translation>
    </message>
    <message>
        <source>write hints cost, hints free or hints off</source>
        <translation>请写 hints cost、hints free 或 hints off</translation>
    </message>
    <message>
        <source>&quot;%1&quot; is not possible here; write options such as %2</source>
        <translation>这里不能写“%1”；请写选项，例如 %2</translation>
    </message>
    <message>
        <source>points must be a whole number from 0 to %1</source>
        <translation>points 必须是 0 到 %1 的整数</translation>
    </message>
    <message>
        <source>write one whole number, such as: seed=7</source>
        <translation>请写一个整数，例如：seed=7</translation>
    </message>
    <message>
        <source>name what is asked: %1</source>
        <translation>请指定要问什么：%1</translation>
    </message>
    <message>
        <source>only can-be-lost asks about one entry; remove this option</source>
        <translation>只有 can-be-lost 针对单个条目提问；请删除这个选项</translation>
    </message>
    <message>
        <source>write the logs below this line, and then a line: end</source>
        <translation>请在这一行下面写日志，再写一行：end</translation>
    </message>
    <message>
        <source>write each log in full, and nothing else, before &quot;end&quot;. %1</source>
        <translation>请在“end”之前写出完整的日志，不要写其他内容。%1</translation>
    </message>
    <message>
        <source>a run has %1 decisions; write for example: role count=5</source>
        <translation>一次运行有 %1 个决定；例如写：role count=5</translation>
    </message>
    <message>
        <source>name a lesson by its number, or write your own below this line, and then a line: end</source>
        <translation>请用编号指定课程，或在这一行下面写自己的课程，再写一行：end</translation>
    </message>
    <message>
        <source>write your own level below this line, and then a line: end. Or name one puzzle: %1</source>
        <translation>请在这一行下面写自己的关卡，再写一行：end。或者指定一个谜题：%1</translation>
    </message>
    <message>
        <source>An earlier version of Flotilla may have another reading: %1. Its hand-ins are graded on that, as long as these lines stay as they are.</source>
        <translation>较早版本的 Flotilla 可能有另一种读法：%1。只要这些行保持不变，该版本的答卷就按那种读法评分。</translation>
    </message>
    <message>
        <source>Only the reading of an earlier version of Flotilla fits.</source>
        <translation>只有较早版本 Flotilla 的读法适用。</translation>
    </message>
    <message>
        <source>%1 Students get these logs: %2</source>
        <translation>%1 学生得到的日志是：%2</translation>
    </message>
    <message>
        <source>the file is too large for an assignment, which can have at most %1 KiB</source>
        <translation>文件太大，作业最多只能有 %1 KiB</translation>
    </message>
    <message>
        <source>The editor for logs reads these lines differently. Write each like “S1: 1 1 2 crashed”.</source>
        <translation>日志编辑器对这些行有不同的解读。请把每一行写成“S1: 1 1 2 crashed”的形式。</translation>
    </message>
</context>
<context>
    <name>Backends</name>
    <message>
        <source>A browser cannot start or reach etcd. Use the desktop program.</source>
        <translation>浏览器无法启动或连接 etcd。请使用桌面程序。</translation>
    </message>
</context>
<context>
    <name>BranchTitle</name>
    <message>
        <source>original run</source>
        <translation>原来的运行</translation>
    </message>
    <message>
        <source>branch from %1 s</source>
        <translation>从 %1 s 开始的分支</translation>
    </message>
    <message>
        <source>without “%1”</source>
        <translation>没有“%1”</translation>
    </message>
</context>
<context>
    <name>BranchWords</name>
    <message>
        <source>%1 and %2</source>
        <translation>%1和 %2</translation>
    </message>
    <message>
        <source>%1 stays behind in “%2”.</source>
        <translation>%1留在“%2”中。</translation>
    </message>
    <message>
        <source>%1 stay behind in “%2”.</source>
        <translation>%1留在“%2”中。</translation>
    </message>
    <message>
        <source>the leader</source>
        <translation>领导者</translation>
    </message>
    <message>
        <source>a candidate</source>
        <translation>候选者</translation>
    </message>
    <message>
        <source>a follower</source>
        <translation>跟随者</translation>
    </message>
    <message>
        <source>1 later action</source>
        <translation>1 个后续操作</translation>
    </message>
    <message>
        <source>%1 later actions</source>
        <translation>%1 个后续操作</translation>
    </message>
    <message>
        <source>A new branch starts at %1 s: %2. The other branches are kept in the panel “Branches”.</source>
        <translation>新分支从 %1 秒处开始：%2。其他分支保留在“分支”面板中。</translation>
    </message>
    <message>
        <source>1 action</source>
        <translation>1 个操作</translation>
    </message>
    <message>
        <source>%1 actions</source>
        <translation>%1 个操作</translation>
    </message>
    <message>
        <source>You are back in “%1”, where the branch began.</source>
        <translation>你已回到“%1”中分支开始的地方。</translation>
    </message>
    <message>
        <source>That branch is kept.</source>
        <translation>该分支已保留。</translation>
    </message>
    <message>
        <source>No action could be repeated.</source>
        <translation>没有可以重复的操作。</translation>
    </message>
    <message>
        <source>1 later action is repeated, and is on the timeline.</source>
        <translation>已重复 1 个后续操作，可在时间线上查看。</translation>
    </message>
    <message>
        <source>%1 later actions are repeated, and are on the timeline.</source>
        <translation>已重复 %1 个后续操作，可在时间线上查看。</translation>
    </message>
    <message>
        <source>At %1 s, “%2” meets %3 as %4, not as %5.</source>
        <translation>在 %1 秒执行“%2”时，%3 是%4，而不是%5。</translation>
    </message>
    <message>
        <source>A role differs in 1 further action.</source>
        <translation>另有 1 个操作涉及的角色不同。</translation>
    </message>
    <message>
        <source>A role differs in %1 further actions.</source>
        <translation>另有 %1 个操作涉及的角色不同。</translation>
    </message>
    <message>
        <source>It has only the branch “%1”.</source>
        <translation>其中只有分支“%1”。</translation>
    </message>
    <message>
        <source>Other branches are not stored, and end with this run.</source>
        <translation>其他分支没有保存，会随本次运行结束。</translation>
    </message>
    <message>
        <source>All %1 branches are kept with their bookmarks in %2.</source>
        <translation>全部 %1 个分支及其书签保留在 %2 中。</translation>
    </message>
    <message>
        <source>It ends at %1, and lacks the rest of the scenario, which has not been played yet.</source>
        <translation>它到 %1 为止，不含场景中尚未播放的部分。</translation>
    </message>
    <message>
        <source>leader_logs.db shows this new branch (%1).</source>
        <translation>leader_logs.db 显示的是这个新分支（%1）。</translation>
    </message>
    <message>
        <source>and %1 more</source>
        <translation>以及另外 %1 个</translation>
    </message>
    <message>
        <source>It lacks the bookmarks that the run has not reached: %1.</source>
        <translation>其中没有运行尚未到达的书签：%1。</translation>
    </message>
    <message>
        <source>“%1” at %2 s</source>
        <translation>%2 秒时的“%1”</translation>
    </message>
    <message>
        <source>Skipped, since your last action is later: %1.</source>
        <translation>因早于你的最后一个操作而跳过：%1。</translation>
    </message>
    <message>
        <source>Skipped, since this branch has other messages: %1.</source>
        <translation>因此分支的消息不同而跳过：%1。</translation>
    </message>
    <message>
        <source>Skipped, to keep your change: %1.</source>
        <translation>为保留你的更改而跳过：%1。</translation>
    </message>
    <message>
        <source>Skipped, since the server is still a member here: %1.</source>
        <translation>因该服务器在这里仍是成员而跳过：%1。</translation>
    </message>
    <message>
        <source>Skipped, since no leader could change the members: %1.</source>
        <translation>因没有领导者能变更成员而跳过：%1。</translation>
    </message>
    <message>
        <source>Skipped as no longer possible: %1.</source>
        <translation>因已无法执行而跳过：%1。</translation>
    </message>
    <message>
        <source>1 command of an external client is not committed here. Repeat cannot make that client try again.</source>
        <translation>外部客户端的 1 条命令在这里未提交。重复操作无法让该客户端重试。</translation>
    </message>
    <message>
        <source>%1 commands of external clients are not committed here. Repeat cannot make those clients try again.</source>
        <translation>外部客户端的 %1 条命令在这里未提交。重复操作无法让这些客户端重试。</translation>
    </message>
    <message>
        <source>Postponed until a leader was ready: %1.</source>
        <translation>推迟到领导者就绪：%1。</translation>
    </message>
    <message>
        <source>Lost before a leader had committed it: %1.</source>
        <translation>在领导者提交之前已丢失：%1。</translation>
    </message>
    <message>
        <source>Not committed by the end of this branch: %1.</source>
        <translation>到本分支结束时仍未提交：%1。</translation>
    </message>
    <message>
        <source>1 committed command</source>
        <translation>1 条已提交的命令</translation>
    </message>
    <message>
        <source>%1 committed commands</source>
        <translation>%1 条已提交的命令</translation>
    </message>
    <message>
        <source>That includes these settings: %1.</source>
        <translation>其中包括这些设置：%1。</translation>
    </message>
    <message>
        <source>this browser</source>
        <translation>此浏览器</translation>
    </message>
    <message>
        <source>It has %1 branches, with their names and bookmarks.</source>
        <translation>它包含 %1 个分支，以及它们的名称和书签。</translation>
    </message>
</context>
<context>
    <name>CanBeLostCase</name>
    <message>
        <source>What can happen to entry %1 of %2?</source>
        <translation>%2 的条目 %1 还可能怎样？</translation>
    </message>
    <message>
        <source>The leader has crashed. From now on, any server may crash or restart, and any message may be dropped. What can happen to entry %1 of %2, which is of term %3?</source>
        <translation>领导者已崩溃。从现在起，任何服务器都可能崩溃或重启，任何消息都可能被丢弃。%2 的条目 %1（任期 %3）还可能怎样？</translation>
    </message>
    <message>
        <source>Choose what is true of this entry.</source>
        <translation>请选择关于该条目的正确说法。</translation>
    </message>
    <message>
        <source>It can never be lost</source>
        <translation>它永远不会丢失</translation>
    </message>
    <message>
        <source>It can still be committed or lost</source>
        <translation>它既可能被提交，也可能丢失</translation>
    </message>
    <message>
        <source>It can never be committed</source>
        <translation>它永远不会被提交</translation>
    </message>
    <message>
        <source>It can be lost.</source>
        <translation>它可能丢失。</translation>
    </message>
    <message>
        <source>It can be committed.</source>
        <translation>它可能被提交。</translation>
    </message>
    <message>
        <source>Only one of the two can happen.</source>
        <translation>两种情况中只有一种可能发生。</translation>
    </message>
    <message>
        <source>Find all servers that can be elected. Which of them have the entry?</source>
        <translation>找出所有能当选的服务器。其中哪些有这个条目？</translation>
    </message>
    <message>
        <source>commitIndex is hidden.</source>
        <translation>commitIndex 已隐藏。</translation>
    </message>
</context>
<context>
    <name>ClientKeyWords</name>
    <message>
        <source>the key file %1 %2</source>
        <translation>密钥文件 %1 %2</translation>
    </message>
    <message>
        <source>does not exist.</source>
        <translation>不存在。</translation>
    </message>
    <message>
        <source>cannot be read (%1). Check its owner and permissions.</source>
        <translation>无法读取（%1）。请检查它的所有者和权限。</translation>
    </message>
    <message>
        <source>does not hold a key of 64 hexadecimal digits. %1</source>
        <translation>不含由 64 位十六进制数字组成的密钥。%1</translation>
    </message>
    <message>
        <source>can be changed by other users. %1</source>
        <translation>可被其他用户修改。%1</translation>
    </message>
    <message>
        <source>Run chmod go-w on it, or keep it on a file system that has permissions.</source>
        <translation>请对它执行 chmod go-w，或把它放在支持权限的文件系统上。</translation>
    </message>
    <message>
        <source>can be read by other users. %1</source>
        <translation>可被其他用户读取。%1</translation>
    </message>
    <message>
        <source>cannot be created (%1). %2</source>
        <translation>无法创建（%1）。%2</translation>
    </message>
    <message>
        <source>its folder cannot be made</source>
        <translation>无法创建它所在的文件夹</translation>
    </message>
    <message>
        <source>its file system opens every file to other users</source>
        <translation>它所在的文件系统对其他用户开放所有文件</translation>
    </message>
    <message>
        <source>Delete that file, and a cluster will create a new key.</source>
        <translation>删除该文件后，集群会创建新的密钥。</translation>
    </message>
    <message>
        <source>Give --key another file; serve creates a missing one.</source>
        <translation>请为 --key 指定另一个文件；文件不存在时，serve 会创建它。</translation>
    </message>
    <message>
        <source>Give --key a file in another folder, which must exist.</source>
        <translation>请为 --key 指定另一个文件夹中的文件，该文件夹必须已存在。</translation>
    </message>
    <message>
        <source>Set HOME to your home folder, or start serve with --key FILE.</source>
        <translation>请把 HOME 设为你的主文件夹，或用 --key FILE 启动 serve。</translation>
    </message>
    <message>
        <source>Set XDG_DATA_HOME to another folder of yours, or start serve with --key FILE.</source>
        <translation>请把 XDG_DATA_HOME 设为你的另一个文件夹，或用 --key FILE 启动 serve。</translation>
    </message>
    <message>
        <source>Check that folder, or start serve with --key FILE.</source>
        <translation>请检查该文件夹，或用 --key FILE 启动 serve。</translation>
    </message>
</context>
<context>
    <name>Coming</name>
    <message>
        <source>a RequestVote</source>
        <translation>RequestVote</translation>
    </message>
    <message>
        <source>a vote</source>
        <translation>一张选票</translation>
    </message>
    <message>
        <source>a rejection of its RequestVote</source>
        <translation>对其 RequestVote 的拒绝</translation>
    </message>
    <message>
        <source>a heartbeat</source>
        <translation>心跳</translation>
    </message>
    <message>
        <source>AppendEntries (1 entry)</source>
        <translation>AppendEntries（1 个条目）</translation>
    </message>
    <message>
        <source>AppendEntries (%1 entries)</source>
        <translation>AppendEntries（%1 个条目）</translation>
    </message>
    <message>
        <source>a reply</source>
        <translation>一个回复</translation>
    </message>
    <message>
        <source>a rejection</source>
        <translation>一个拒绝</translation>
    </message>
    <message>
        <source>a command</source>
        <translation>一条命令</translation>
    </message>
    <message>
        <source>%1 got no reply in time and sends its command to the next server</source>
        <translation>%1 没有及时得到回复，把命令发给下一台服务器</translation>
    </message>
    <message>
        <source>%1 sends heartbeats</source>
        <translation>%1 发送心跳</translation>
    </message>
    <message>
        <source>The election timer of %1 expires: it starts an election</source>
        <translation>%1 的选举计时器到期：它发起选举</translation>
    </message>
    <message>
        <source>a TimeoutNow</source>
        <translation>TimeoutNow</translation>
    </message>
    <message>
        <source>a pre-vote request</source>
        <translation>预投票请求</translation>
    </message>
    <message>
        <source>a pre-vote reply</source>
        <translation>预投票回复</translation>
    </message>
    <message>
        <source>a part of a snapshot</source>
        <translation>快照的一块</translation>
    </message>
    <message>
        <source>The save of %1 ends</source>
        <translation>%1 的持久化结束</translation>
    </message>
    <message>
        <source>The cache of %1 is flushed to its disk</source>
        <translation>%1 的缓存刷盘</translation>
    </message>
    <message>
        <source>%1 receives %2 from %3</source>
        <translation>%1 收到来自 %3 的%2</translation>
    </message>
    <message>
        <source>%1 was turned away, and sends its command to the next server</source>
        <translation>%1 被拒绝，将把命令发给下一台服务器</translation>
    </message>
    <message>
        <source>The election timer of %1 expires: it asks whether it could win</source>
        <translation>%1 的选举计时器到期：它先询问自己能否当选</translation>
    </message>
</context>
<context>
    <name>CommittedCase</name>
    <message>
        <source>%1 leads term %2. Which of its entries are safe to apply?</source>
        <translation>%1 是任期 %2 的领导者。它的哪些条目可以安全应用？</translation>
    </message>
    <message>
        <source>An entry is safe to apply if no future leader can overwrite it. Any server may crash at any time. Up to which entry is the log of %1 safe?</source>
        <translation>如果未来的任何领导者都不能覆盖一个条目，该条目就可以安全应用。任何服务器随时都可能崩溃。%1 的日志到哪个条目为止是安全的？</translation>
    </message>
    <message>
        <source>Choose the last safe entry in the log of %1.</source>
        <translation>请选择 %1 的日志中最后一个安全的条目。</translation>
    </message>
    <message>
        <source>More is safe.</source>
        <translation>安全的条目不止这些。</translation>
    </message>
    <message>
        <source>Go on from there: could a server without the next entry win an election?</source>
        <translation>接着往后看：没有下一个条目的服务器能赢得选举吗？</translation>
    </message>
    <message>
        <source>Entry %1 can still be lost.</source>
        <translation>条目 %1 仍可能丢失。</translation>
    </message>
    <message>
        <source>Look for the last entry that every electable server has.</source>
        <translation>找出所有能当选的服务器都有的最后一个条目。</translation>
    </message>
    <message>
        <source>commitIndex is hidden.</source>
        <translation>commitIndex 已隐藏。</translation>
    </message>
</context>
<context>
    <name>ComparisonWords</name>
    <message>
        <source>“%1” at %2 s</source>
        <translation>%2 秒时的“%1”</translation>
    </message>
    <message>
        <source>and %1 more</source>
        <translation>以及另外 %1 个</translation>
    </message>
    <message>
        <source>%1 %</source>
        <translation>%1 %</translation>
    </message>
    <message>
        <source>better in its bad runs</source>
        <translation>在较差的运行中更好</translation>
    </message>
    <message>
        <source>worse in its bad runs</source>
        <translation>在较差的运行中更差</translation>
    </message>
    <message>
        <source>no clear difference</source>
        <translation>没有明显差别</translation>
    </message>
    <message>
        <source>better</source>
        <translation>更好</translation>
    </message>
    <message>
        <source>worse</source>
        <translation>更差</translation>
    </message>
    <message>
        <source>usually better</source>
        <translation>通常更好</translation>
    </message>
    <message>
        <source>usually worse</source>
        <translation>通常更差</translation>
    </message>
    <message>
        <source>usually better, but worse in its bad runs</source>
        <translation>通常更好，但在较差的运行中更差</translation>
    </message>
    <message>
        <source>usually worse, but better in its bad runs</source>
        <translation>通常更差，但在较差的运行中更好</translation>
    </message>
    <message>
        <source>%1 hit the leader in your run, but does so in only %2 of these runs.</source>
        <translation>%1在你的运行中作用于领导者，但在这些运行中只有 %2 如此。</translation>
    </message>
    <message>
        <source>%1 hits the leader in %2 of the parent&apos;s runs, and in %3 here.</source>
        <translation>%1在父分支 %2 的运行中作用于领导者，在此分支中是 %3。</translation>
    </message>
    <message>
        <source>%1 That can be the whole cause of a difference.</source>
        <translation>%1差别可能完全由此造成。</translation>
    </message>
    <message>
        <source>%1 In your run, it did.</source>
        <translation>%1在你的运行中，它作用于领导者。</translation>
    </message>
    <message>
        <source>%1 is not possible in %2 of the parent&apos;s runs.</source>
        <translation>%1在父分支 %2 的运行中无法执行。</translation>
    </message>
    <message>
        <source>%1 is not possible in %2 of the runs here.</source>
        <translation>%1在此分支 %2 的运行中无法执行。</translation>
    </message>
    <message>
        <source>Further actions of this kind: %1.</source>
        <translation>此类操作另有 %1 个。</translation>
    </message>
    <message>
        <source>Only here: %1.</source>
        <translation>只在此分支中：%1。</translation>
    </message>
    <message>
        <source>Only in the parent: %1.</source>
        <translation>只在父分支中：%1。</translation>
    </message>
    <message>
        <source>There is no verdict. Other runs have other messages, so they cannot repeat %1. Branch off after that, or cut a link instead.</source>
        <translation>无法给出结论。其他运行的消息不同，因此无法重复%1。请在那之后创建分支，或改为断开链路。</translation>
    </message>
    <message>
        <source>Without %1:</source>
        <translation>在没有%1的情况下：</translation>
    </message>
    <message>
        <source>Longest wait: %1.</source>
        <translation>最长等待：%1。</translation>
    </message>
    <message>
        <source>Some runs still wait at %1 s, and cannot count as better. To compare a longer time, let this branch run on.</source>
        <translation>有些运行在 %1 秒时仍在等待，不能算作更好。要比较更长的时间，请让此分支继续运行。</translation>
    </message>
    <message>
        <source>There is no verdict. The comparison needs one more client, and a run can have at most %1.</source>
        <translation>无法给出结论。比较需要再添加一个客户端，而一次运行最多只能有 %1 个。</translation>
    </message>
    <message>
        <source>There is no verdict, because no time has passed since the branches parted. Let this branch run on.</source>
        <translation>无法给出结论，因为两个分支分开后时间还没有推进。请让此分支继续运行。</translation>
    </message>
    <message>
        <source>Apart from commands, the two have the same actions.</source>
        <translation>除命令之外，两者的操作相同。</translation>
    </message>
    <message>
        <source>In your own runs, only the parent has committed %1, and only this branch %2.</source>
        <translation>在你自己的运行中，只有父分支提交了 %1，只有此分支提交了 %2。</translation>
    </message>
    <message>
        <source>In your own runs, only the parent has committed %1.</source>
        <translation>在你自己的运行中，只有父分支提交了 %1。</translation>
    </message>
    <message>
        <source>In your own runs, only this branch has committed %1.</source>
        <translation>在你自己的运行中，只有此分支提交了 %1。</translation>
    </message>
    <message>
        <source>%1 The parent ends at %2 s, and this branch at %3 s.</source>
        <translation>%1父分支结束于 %2 秒，此分支结束于 %3 秒。</translation>
    </message>
    <message>
        <source>Answered commands: %1.</source>
        <translation>得到回复的命令：%1。</translation>
    </message>
    <message>
        <source>The two differ in a client&apos;s link. That is not measured, because the extra client has links of its own.</source>
        <translation>两者在某个客户端的链路上有差别。这一点不会被测量，因为额外的客户端有自己的链路。</translation>
    </message>
    <message>
        <source>Safety is violated in %1 runs here, and in %2 of the parent. That includes the extra client&apos;s commands.</source>
        <translation>此分支有 %1 次运行违反了安全性质，父分支有 %2 次。其中包括额外客户端的命令。</translation>
    </message>
    <message>
        <source>%1 and %2</source>
        <translation>%1 和 %2</translation>
    </message>
    <message>
        <source>%1 (%2)</source>
        <translation>%1（%2）</translation>
    </message>
    <message>
        <source>%1 for your clients</source>
        <translation>对你的客户端来说%1</translation>
    </message>
    <message>
        <source>%1 With a timeout of %2: %3.</source>
        <translation>%1超时为 %2 时：%3。</translation>
    </message>
    <message>
        <source>The charts show an extra client with your clients&apos; timeout. It writes and reads in turn, at most every %1. A quiet cluster can hold more elections than this busy one.</source>
        <translation>图表显示的是一个额外的客户端，它的超时与你的客户端相同。它交替写入和读取，最快每 %1 一次。空闲的集群可能比这个繁忙的集群举行更多次选举。</translation>
    </message>
</context>
<context>
    <name>CorrectionWatch</name>
    <message>
        <source>a server does not vote until the lease that it has granted is over</source>
        <translation>服务器在它授予的租约到期之前不投票</translation>
    </message>
    <message>
        <source>a follower catches up after pipelining was turned off and on</source>
        <translation>流水线关闭又开启后，跟随者能够追上</translation>
    </message>
    <message>
        <source>a change of members is given up if a new server does not answer</source>
        <translation>新服务器不回复时，成员变更会被放弃</translation>
    </message>
    <message>
        <source>a change of several voters always goes through joint consensus</source>
        <translation>变更多个投票者总是经过联合共识</translation>
    </message>
    <message>
        <source>noop and rule.noop are one switch</source>
        <translation>noop 和 rule.noop 是同一个开关</translation>
    </message>
    <message>
        <source>the refusal of an earlier term&apos;s heartbeat does not confirm a leader</source>
        <translation>对较早任期心跳的拒绝不能确认领导者</translation>
    </message>
    <message>
        <source>a leader uses a lease only as far as its followers have granted it</source>
        <translation>领导者只在跟随者授予的范围内使用租约</translation>
    </message>
</context>
<context>
    <name>Demo</name>
    <message>
        <source>Other servers are in term %1 already. %2 times out again, and starts a new term.</source>
        <translation>其他服务器已经处于任期 %1。%2 再次超时，开始新的任期。</translation>
    </message>
    <message>
        <source>All logs are empty. In this run, leaders add no no-op, and many messages are dropped.</source>
        <translation>所有日志都是空的。在这次运行中，领导者不追加 no-op，许多消息会被丢弃。</translation>
    </message>
    <message>
        <source>%1 is elected in term %2.</source>
        <translation>%1 在任期 %2 当选。</translation>
    </message>
    <message>
        <source>These are the logs of the question.</source>
        <translation>这就是题目中的日志。</translation>
    </message>
</context>
<context>
    <name>ElectableCase</name>
    <message>
        <source>%1 was the leader, and has restarted. Who can lead next?</source>
        <translation>%1 曾是领导者，现已重启。接下来谁能成为领导者？</translation>
    </message>
    <message>
        <source>The leader %1 has crashed. Who can lead next?</source>
        <translation>领导者 %1 已崩溃。接下来谁能成为领导者？</translation>
    </message>
    <message>
        <source>No server leads, and any timer may expire first.</source>
        <translation>目前没有领导者，任何一个计时器都可能最先到期。</translation>
    </message>
    <message>
        <source>Crashed servers stay down.</source>
        <translation>已崩溃的服务器不会重启。</translation>
    </message>
    <message>
        <source>Which servers can win the next election?</source>
        <translation>哪些服务器能赢得下一次选举？</translation>
    </message>
    <message>
        <source>Choose every server that can win the next election.</source>
        <translation>请选择所有能赢得下一次选举的服务器。</translation>
    </message>
    <message>
        <source>For each server, count the running servers whose logs are not more up to date than its own.</source>
        <translation>对每台服务器，数一数有多少台运行中的服务器的日志不比它的新。</translation>
    </message>
    <message>
        <source>%1 is down. It cannot start an election or vote, but a majority is still %2 of %3 servers (§5.2).</source>
        <translation>%1 已宕机。它不能发起选举，也不能投票，但多数派仍是 %3 台服务器中的 %2 台（§5.2）。</translation>
    </message>
    <message>
        <source>Watch an election without %1</source>
        <translation>观看没有 %1 的选举</translation>
    </message>
    <message>
        <source>A leader&apos;s log has to be as up to date as those of a majority, not of all.</source>
        <translation>领导者的日志只需与多数派的一样新，不必与所有服务器的一样新。</translation>
    </message>
    <message>
        <source>Suppose that the election timer of %1 expires first.</source>
        <translation>假设 %1 的选举计时器最先到期。</translation>
    </message>
</context>
<context>
    <name>Engine</name>
    <message>
        <source>%1 %2: %2 is down; restart it first</source>
        <translation>%1 %2：%2 已宕机；请先重启它</translation>
    </message>
    <message>
        <source>%1 %2: %2 is paused; resume it first</source>
        <translation>%1 %2：%2 已暂停；请先恢复它</translation>
    </message>
    <message>
        <source>the command has %1 bytes; at most %2 are allowed</source>
        <translation>命令有 %1 字节；最多允许 %2 字节</translation>
    </message>
    <message>
        <source>%1 already exists; choose another name</source>
        <translation>%1 已经存在；请另选一个名字</translation>
    </message>
    <message>
        <source>%1 cannot be added; a run has at most %2</source>
        <translation>无法添加 %1；一次运行最多有 %2 个</translation>
    </message>
    <message>
        <source>restart %1: it is up; crash it first</source>
        <translation>重启 %1：它正在运行；请先让它崩溃</translation>
    </message>
    <message>
        <source>propose %1: it is not the leader (%2 in term %3); propose to the leader, or use submit</source>
        <translation>propose %1：它不是领导者（任期 %3 的 %2）；请向领导者提议，或使用 submit</translation>
    </message>
    <message>
        <source>this run has no client number %1; add one first</source>
        <translation>这次运行没有 %1 号客户端；请先添加一个</translation>
    </message>
    <message>
        <source>this run has no server number %1; choose an existing server</source>
        <translation>这次运行没有 %1 号服务器；请选择已有的服务器</translation>
    </message>
    <message>
        <source>%1 is an external client, which sends its own commands; choose or add another client</source>
        <translation>%1 是外部客户端，它自己发送命令；请选择或添加别的客户端</translation>
    </message>
    <message>
        <source>this run cannot be replayed: it was recorded by another version of Flotilla; open it with that version</source>
        <translation>无法重放此运行：它由另一个版本的 Flotilla 记录；请用那个版本打开</translation>
    </message>
    <message>
        <source>restart %1: its saved state is lost, so it could vote twice in one term; rebuild it from the leader instead (rebuild %1)</source>
        <translation>重启 %1：它持久化的状态已丢失，可能在同一任期内投两次票；请改为从领导者重建它（rebuild %1）</translation>
    </message>
    <message>
        <source>rebuild %1: it is up and has its saved state; crash it first</source>
        <translation>重建 %1：它正在运行，持久化的状态还在；请先让它崩溃</translation>
    </message>
    <message>
        <source>rebuild %1: there is no leader to copy the log from; wait until a leader is elected</source>
        <translation>重建 %1：没有可复制日志的领导者；请等到选出领导者</translation>
    </message>
    <message>
        <source>rebuild %1: it was already in term %2, but the leader %3 is in term %4. It could vote twice in one term. Wait until a leader is elected in term %2 or later</source>
        <translation>重建 %1：它曾处于任期 %2，而领导者 %3 处于任期 %4。它可能在同一任期内投两次票。请等到任期 %2 或更高的任期选出领导者</translation>
    </message>
    <message>
        <source>rebuild %1: in term %2 of the leader %3 it voted for %4, and it could vote a second time. Wait until a leader is elected in a later term</source>
        <translation>重建 %1：在领导者 %3 的任期 %2 中，它投票给了 %4，可能再投一次。请等到更高的任期选出领导者</translation>
    </message>
    <message>
        <source>read=lease needs checkQuorum=on: set both, or write read=index</source>
        <translation>read=lease 需要 checkQuorum=on：请同时设置两者，或写 read=index</translation>
    </message>
    <message>
        <source>transfer %1 %2: %1 is not a leader; name the leader first</source>
        <translation>transfer %1 %2：%1 不是领导者；请先写领导者</translation>
    </message>
    <message>
        <source>transfer %1 %2: %2 cannot take over; name another server that votes</source>
        <translation>transfer %1 %2：%2 无法接任；请指定另一个有投票权的服务器</translation>
    </message>
    <message>
        <source>propose %1: it is handing its leadership over and takes no new commands; wait for the next leader</source>
        <translation>propose %1：它正在转移领导权，不接受新命令；请等待下一任领导者</translation>
    </message>
    <message>
        <source>another change of members is under way at %1; let time run until it is done</source>
        <translation>%1 上正在进行另一次成员变更；请让时间继续，直到它完成</translation>
    </message>
    <message>
        <source>these are the members already; name others</source>
        <translation>这些已经是当前的成员；请指定其他成员</translation>
    </message>
    <message>
        <source>%1 has not committed an entry of its term %2 yet; let time run until it has</source>
        <translation>%1 还没有提交其任期 %2 的条目；请让时间继续，直到它提交</translation>
    </message>
    <message>
        <source>with membership=single only one voter may change at a time; change them one after the other, or set membership=joint</source>
        <translation>使用 membership=single 时，一次只能变更一个投票者；请逐个变更，或设置 membership=joint</translation>
    </message>
    <message>
        <source>reconfig %1: it is not a leader; name the leader, or write &quot;reconfig leader&quot;</source>
        <translation>reconfig %1：它不是领导者；请指定领导者，或写“reconfig leader”</translation>
    </message>
    <message>
        <source>learner %1: there is no leader that could change the members; wait until one is elected</source>
        <translation>learner %1：没有能变更成员的领导者；请等待选出领导者</translation>
    </message>
    <message>
        <source>learner %1: it votes; take its vote with &quot;reconfig leader voters=…&quot;</source>
        <translation>learner %1：它有投票权；请用“reconfig leader voters=…”取消其投票权</translation>
    </message>
    <message>
        <source>learner %1: it is not a learner; add it with &quot;learner add %1&quot;</source>
        <translation>learner %1：它不是学习者；请用“learner add %1”添加</translation>
    </message>
    <message>
        <source>another change of members is under way at %1, which waits for %2; let time run, or take it back with &quot;reconfig %1 voters=%3&quot;</source>
        <translation>%1 上正在进行另一次成员变更，它在等待 %2；请让时间继续，或用“reconfig %1 voters=%3”撤回它</translation>
    </message>
    <message>
        <source>inject: the name of the client has %1 bytes; write at most %2</source>
        <translation>inject：客户端的名称有 %1 字节；最多写 %2 字节</translation>
    </message>
    <message>
        <source>inject: op=%1 needs a client; add for example client=%2</source>
        <translation>inject：op=%1 需要客户端；请添加，例如 client=%2</translation>
    </message>
    <message>
        <source>%1 is handing its leadership over and changes no members; wait for the next leader</source>
        <translation>%1 正在转移领导权，不会变更成员；请等待下一个领导者</translation>
    </message>
    <message>
        <source>%1 %2: %2 is blocked by its disk; let time run until its save has ended</source>
        <translation>%1 %2：%2 被磁盘阻塞；请让时间继续，直到它持久化完毕</translation>
    </message>
    <message>
        <source>wipe applies to etcd members only; add the line &quot;engine etcd&quot;, or write &quot;damage SERVER wipe&quot;</source>
        <translation>wipe 只适用于 etcd 成员；请添加一行 &quot;engine etcd&quot;，或写 &quot;damage SERVER wipe&quot;</translation>
    </message>
    <message>
        <source>its file is gone</source>
        <translation>它的文件已丢失</translation>
    </message>
    <message>
        <source>entry %1 of its file is unreadable</source>
        <translation>它的文件中条目 %1 无法读取</translation>
    </message>
    <message>
        <source>its file lacks its last entry</source>
        <translation>它的文件缺少最后一个条目</translation>
    </message>
    <message>
        <source>its file lacks its last %1 entries</source>
        <translation>它的文件缺少最后 %1 个条目</translation>
    </message>
    <message>
        <source>damage %1: it is up; crash it first</source>
        <translation>damage %1：它正在运行；请先让它崩溃</translation>
    </message>
    <message>
        <source>damage %1: its file is gone already; rebuild it first</source>
        <translation>damage %1：它的文件已经丢失；请先重建它</translation>
    </message>
    <message>
        <source>damage %1: its file has no entries outside a snapshot; write &quot;damage %1 wipe&quot;</source>
        <translation>damage %1：它的文件在快照之外没有条目；请写 &quot;damage %1 wipe&quot;</translation>
    </message>
    <message>
        <source>damage %1: its file has the entries %2 to %3; write entry= with one of these, or tail= with 1 to %4</source>
        <translation>damage %1：它的文件有条目 %2 到 %3；请在 entry= 后写其中之一，或在 tail= 后写 1 到 %4</translation>
    </message>
    <message>
        <source>restart %1: %2, so it may have forgotten a vote or entries that it has acknowledged; rebuild it from the leader instead (rebuild %1)</source>
        <translation>restart %1：%2，所以它可能忘记了投票或已确认的条目；请改为从领导者重建它（rebuild %1）</translation>
    </message>
    <message>
        <source>clientTimeout applies to all clients; remove the servers before it</source>
        <translation>clientTimeout 作用于所有客户端；请删除它前面的服务器</translation>
    </message>
</context>
<context>
    <name>Etcd</name>
    <message>
        <source>cannot use &quot;%1&quot;: %2</source>
        <translation>无法使用“%1”：%2</translation>
    </message>
    <message>
        <source>a client certificate and its key belong together: give both</source>
        <translation>客户端证书与其密钥须同时给出</translation>
    </message>
    <message>
        <source>it has no certificate in PEM format</source>
        <translation>其中没有 PEM 格式的证书</translation>
    </message>
    <message>
        <source>it has no key in PEM format without a password</source>
        <translation>其中没有不带密码的 PEM 格式密钥</translation>
    </message>
    <message>
        <source>&quot;%1&quot; is not a member&apos;s address; write https://HOST:2379</source>
        <translation>“%1”不是成员的地址；请写成 https://HOST:2379</translation>
    </message>
    <message>
        <source>&quot;%1&quot; is named twice</source>
        <translation>“%1”出现了两次</translation>
    </message>
    <message>
        <source>no status: %1</source>
        <translation>没有状态：%1</translation>
    </message>
    <message>
        <source>there can be at most %1 clients</source>
        <translation>最多只能有 %1 个客户端</translation>
    </message>
    <message>
        <source>%1 is down already</source>
        <translation>%1 已经宕机</translation>
    </message>
    <message>
        <source>%1 is up</source>
        <translation>%1 正在运行</translation>
    </message>
    <message>
        <source>%1 is down</source>
        <translation>%1 已宕机</translation>
    </message>
    <message>
        <source>%1 is not paused</source>
        <translation>%1 没有暂停</translation>
    </message>
    <message>
        <source>there is no program &quot;%1&quot;; install etcd (Debian and Ubuntu: apt install etcd-server; macOS: brew install etcd), or name its file</source>
        <translation>找不到程序“%1”；请安装 etcd（Debian 和 Ubuntu：apt install etcd-server；macOS：brew install etcd），或指定其文件</translation>
    </message>
    <message>
        <source>a mark can be kept when all members have started or ended</source>
        <translation>所有成员都已启动或结束后才能保留标记</translation>
    </message>
    <message>
        <source>the folder &quot;%1&quot; is not empty; choose a new one for the members&apos; data</source>
        <translation>文件夹“%1”不是空的；请为成员的数据另选一个新文件夹</translation>
    </message>
    <message>
        <source>no reply in time</source>
        <translation>没有及时回复</translation>
    </message>
    <message>
        <source>this installation of Flotilla cannot use TLS; install OpenSSL 3 (Debian and Ubuntu: apt install libssl3)</source>
        <translation>此 Flotilla 安装无法使用 TLS；请安装 OpenSSL 3（Debian 和 Ubuntu：apt install libssl3）</translation>
    </message>
    <message>
        <source>cannot be read, so a learner is shown as a follower</source>
        <translation>无法读取，因此学习者会显示为跟随者</translation>
    </message>
    <message>
        <source>a learner</source>
        <translation>学习者</translation>
    </message>
    <message>
        <source>a member</source>
        <translation>成员</translation>
    </message>
    <message>
        <source>is %1 that is not watched</source>
        <translation>是未被观察的%1</translation>
    </message>
    <message>
        <source>is %1 that has never started</source>
        <translation>是从未启动过的%1</translation>
    </message>
    <message>
        <source>is %1 that is not watched; its address is %2</source>
        <translation>是未被观察的%1；它的地址是 %2</translation>
    </message>
    <message>
        <source>The list of members</source>
        <translation>成员列表</translation>
    </message>
    <message>
        <source>there is no such server</source>
        <translation>没有这个服务器</translation>
    </message>
    <message>
        <source>%1 was not started by Flotilla, which therefore cannot stop it or change its links</source>
        <translation>%1 不是由 Flotilla 启动的，因此 Flotilla 无法停止它或更改它的链路</translation>
    </message>
    <message>
        <source>%1 is not a learner</source>
        <translation>%1 不是学习者</translation>
    </message>
    <message>
        <source>%1 starts when it is added to the cluster; use &quot;learner add %1&quot; or &quot;reconfig&quot;</source>
        <translation>%1 在加入集群时启动；请使用“learner add %1”或“reconfig”</translation>
    </message>
    <message>
        <source>%1 has not confirmed the transfer: %2</source>
        <translation>%1 没有确认领导权转移：%2</translation>
    </message>
    <message>
        <source>%1 was added with the peer address %2; Flotilla starts only members with http://127.0.0.1:PORT</source>
        <translation>%1 添加时的对等地址是 %2；Flotilla 只启动地址为 http://127.0.0.1:PORT 的成员</translation>
    </message>
    <message>
        <source>etcd %1, heartbeat %2 ms, election timeout %3 ms, with pre-vote</source>
        <translation>etcd %1，心跳 %2 ms，选举超时 %3 ms，启用预投票</translation>
    </message>
    <message>
        <source>etcd %1, heartbeat %2 ms, election timeout %3 ms, without pre-vote</source>
        <translation>etcd %1，心跳 %2 ms，选举超时 %3 ms，不启用预投票</translation>
    </message>
    <message>
        <source>%1 has ended: %2</source>
        <translation>%1 已退出：%2</translation>
    </message>
    <message>
        <source>a mark cannot keep the data of %1, which was not started by Flotilla</source>
        <translation>标记无法保存 %1 的数据，因为它不是由 Flotilla 启动的</translation>
    </message>
    <message>
        <source>%1 cannot be created: its name is taken, or there are %2 servers already</source>
        <translation>无法创建 %1：名称已被占用，或已有 %2 台服务器</translation>
    </message>
    <message>
        <source>another change of members is under way; let time run</source>
        <translation>另一个成员变更正在进行；请让时间继续</translation>
    </message>
    <message>
        <source>these are the members already; name others</source>
        <translation>这些已经是当前的成员；请指定其他成员</translation>
    </message>
    <message>
        <source>etcd cannot make a voter a learner; remove it, and add it again</source>
        <translation>etcd 无法把投票者变为学习者；请先移除它，再重新添加</translation>
    </message>
    <message>
        <source>%1 has not confirmed the change of members: %2</source>
        <translation>%1 没有确认成员变更：%2</translation>
    </message>
    <message>
        <source>%1 refuses the change of members for now: %2</source>
        <translation>%1 暂时拒绝成员变更：%2</translation>
    </message>
    <message>
        <source>%1 refuses connections</source>
        <translation>%1 拒绝连接</translation>
    </message>
    <message>
        <source>&quot;%1&quot; is not executable; name an etcd server, or use chmod +x</source>
        <translation>“%1”不可执行；请指定一个 etcd 服务器，或使用 chmod +x</translation>
    </message>
    <message>
        <source>there is no program &quot;%1&quot; in the Flatpak, which cannot start the programs of this computer; use the AppImage or the package of Flotilla to start etcd members</source>
        <translation>Flatpak 中没有程序“%1”，而 Flatpak 无法启动这台电脑上的程序；要启动 etcd 成员，请使用 Flotilla 的 AppImage 或安装包</translation>
    </message>
    <message>
        <source>&quot;%1&quot; cannot be run: %2. Name another etcd server</source>
        <translation>无法运行“%1”：%2。请指定另一个 etcd 服务器</translation>
    </message>
    <message>
        <source>&quot;%1&quot; is not an etcd server of version 3.4 or later: with --version it says &quot;%2&quot;. Name another program</source>
        <translation>“%1”不是 3.4 或更高版本的 etcd 服务器：它对 --version 的回答是“%2”。请指定另一个程序</translation>
    </message>
    <message>
        <source>the connection closed before a reply</source>
        <translation>连接在收到回复前关闭</translation>
    </message>
    <message>
        <source>the connection was refused</source>
        <translation>连接被拒绝</translation>
    </message>
    <message>
        <source>%1 was not started by Flotilla, so its messages are not shown</source>
        <translation>%1 不是由 Flotilla 启动的，因此不显示它的消息</translation>
    </message>
    <message>
        <source>%1 keeps its last known state here, because its log on the disk cannot be read</source>
        <translation>%1 在此保持最后已知的状态，因为无法读取它磁盘上的日志</translation>
    </message>
    <message>
        <source>the member&apos;s certificate is for other addresses; use one of: %1</source>
        <translation>该成员的证书是为其他地址签发的；请使用其中之一：%1</translation>
    </message>
    <message>
        <source>%1; renew the member&apos;s certificate, or correct this computer&apos;s clock</source>
        <translation>%1；请更新该成员的证书，或校正这台电脑的时钟</translation>
    </message>
    <message>
        <source>the member&apos;s certificate is not trusted (%1); name the CA certificate that signed it (--cacert)</source>
        <translation>该成员的证书不受信任（%1）；请指定签发它的 CA 证书（--cacert）</translation>
    </message>
    <message>
        <source>this port needs TLS; write https:// and name the certificates</source>
        <translation>此端口需要 TLS；请写 https:// 并指定证书</translation>
    </message>
    <message>
        <source>this port serves only gRPC; use the address in the member&apos;s --listen-client-http-urls (RKE2 and K3s: port 2382)</source>
        <translation>此端口只提供 gRPC；请使用该成员 --listen-client-http-urls 中的地址（RKE2 和 K3s：端口 2382）</translation>
    </message>
    <message>
        <source>this port has no /debug/vars, as a peer or metrics port; use the member&apos;s client port (usually 2379)</source>
        <translation>此端口没有 /debug/vars，可能是对等端口或指标端口；请使用该成员的客户端端口（通常是 2379）</translation>
    </message>
    <message>
        <source>HTTP status %1 (%2); use a member&apos;s client port, without a proxy</source>
        <translation>HTTP 状态 %1（%2）；请使用成员的客户端端口，不要经过代理</translation>
    </message>
    <message>
        <source>this port does not speak TLS; write http://</source>
        <translation>此端口不使用 TLS；请写 http://</translation>
    </message>
    <message>
        <source>the member ended the connection, and may need a client certificate; name one and its key (--cert, --key)</source>
        <translation>该成员结束了连接，可能需要客户端证书；请指定证书及其密钥（--cert、--key）</translation>
    </message>
    <message>
        <source>the member refuses the client certificate; name one that the CA in its --trusted-ca-file has signed</source>
        <translation>该成员拒绝客户端证书；请指定由其 --trusted-ca-file 中的 CA 签发的证书</translation>
    </message>
    <message>
        <source>the member ended the connection; check the client certificate, or use the address in its --listen-client-http-urls if it has one</source>
        <translation>该成员结束了连接；请检查客户端证书；如果它设置了 --listen-client-http-urls，请使用其中的地址</translation>
    </message>
    <message>
        <source>no reply in time; check the address and the firewall. A member that starts replies only once it has reached a majority</source>
        <translation>没有及时回复；请检查地址和防火墙。正在启动的成员要连上多数成员后才会回复</translation>
    </message>
    <message>
        <source>connection refused; start the member, or use an address in its --listen-client-urls</source>
        <translation>连接被拒绝；请启动该成员，或使用其 --listen-client-urls 中的地址</translation>
    </message>
    <message>
        <source>there is no such host; correct its name</source>
        <translation>没有这个主机；请更正它的名称</translation>
    </message>
    <message>
        <source>%1; check the address and the network</source>
        <translation>%1；请检查地址和网络</translation>
    </message>
    <message>
        <source>the member ended the connection; write https:// if it uses TLS, or use the address in its --listen-client-http-urls if it has one</source>
        <translation>该成员结束了连接；如果它使用 TLS，请写 https://；如果它设置了 --listen-client-http-urls，请使用其中的地址</translation>
    </message>
</context>
<context>
    <name>Fate</name>
    <message>
        <source>Entry %1 of term %2 is on %3 of %4 servers.</source>
        <translation>任期 %2 的条目 %1 存在于 %4 台服务器中的 %3 台上。</translation>
    </message>
    <message>
        <source>Suppose that %1 crashes and restarts.</source>
        <translation>假设 %1 崩溃并重启。</translation>
    </message>
    <message>
        <source>All crashed servers restart.</source>
        <translation>所有已崩溃的服务器重启。</translation>
    </message>
    <message>
        <source>%1, which has the entry, starts an election.</source>
        <translation>有该条目的 %1 发起选举。</translation>
    </message>
    <message>
        <source>%1, which lacks the entry, starts an election.</source>
        <translation>没有该条目的 %1 发起选举。</translation>
    </message>
    <message>
        <source>Now it appends an entry and replicates its log.</source>
        <translation>现在它追加一个条目，并复制自己的日志。</translation>
    </message>
    <message>
        <source>So every future leader has it, and a leader never deletes its own entries (§5.3, §5.4).</source>
        <translation>所以未来的每个领导者都有它，而领导者从不删除自己的条目（§5.3、§5.4）。</translation>
    </message>
    <message>
        <source>Watch the next leader</source>
        <translation>观看下一任领导者</translation>
    </message>
    <message>
        <source>Entry %1 is still in every log.</source>
        <translation>条目 %1 仍在每份日志中。</translation>
    </message>
    <message>
        <source>That is a majority, and no log without it ends in a later term.</source>
        <translation>这是多数派，而且没有它的日志都不以更晚的任期结尾。</translation>
    </message>
    <message>
        <source>Entry %1 of term %2 follows it on a majority, and no log without that entry ends in a later term.</source>
        <translation>在多数派上，它后面跟着任期 %2 的条目 %1，而且没有那个条目的日志都不以更晚的任期结尾。</translation>
    </message>
    <message>
        <source>So this majority votes only for servers that have it, and every future leader has it (§5.4).</source>
        <translation>所以这个多数派只给有它的服务器投票，未来的每个领导者都有它（§5.4）。</translation>
    </message>
    <message>
        <source>No other server without entry %1 would get more votes.</source>
        <translation>其他没有条目 %1 的服务器也不会得到更多选票。</translation>
    </message>
    <message>
        <source>The others are a majority. They can elect %1, which overwrites the entry (§5.3).</source>
        <translation>其余服务器构成多数派。它们可以选出 %1，由它覆盖该条目（§5.3）。</translation>
    </message>
    <message>
        <source>A majority is not enough here. %1 lacks the entry, but its log ends in term %2. It can still be elected and overwrite the entry (§5.4.2, Figure 8).</source>
        <translation>这里仅有多数派还不够。%1 没有该条目，但它的日志以任期 %2 结尾。它仍能当选并覆盖该条目（§5.4.2，图 8）。</translation>
    </message>
    <message>
        <source>Watch %1 overwrite it</source>
        <translation>观看 %1 覆盖它</translation>
    </message>
    <message>
        <source>Entry %1 of term %2 is deleted from every log.</source>
        <translation>任期 %2 的条目 %1 已从每份日志中删除。</translation>
    </message>
    <message>
        <source>%1 has the entry and can be elected. When it commits an entry of its own term, all entries before that one are committed too (§5.4.2).</source>
        <translation>%1 有该条目，并且能当选。当它提交一个自己任期的条目时，之前的所有条目也随之提交（§5.4.2）。</translation>
    </message>
    <message>
        <source>Watch %1 commit it</source>
        <translation>观看 %1 提交它</translation>
    </message>
    <message>
        <source>Entry %1 of term %2 is committed.</source>
        <translation>任期 %2 的条目 %1 已提交。</translation>
    </message>
    <message>
        <source>Every future leader has entry %1 of term %2, which is on %3. A log with the entry in question has term %4 at that index, so its server cannot be elected (§5.4.1).</source>
        <translation>未来的每个领导者都有任期 %2 的条目 %1，它存在于 %3 上。含有题中条目的日志在该索引处的任期是 %4，所以这样的服务器不能当选（§5.4.1）。</translation>
    </message>
    <message>
        <source>No other server with this entry would get more votes.</source>
        <translation>其他有该条目的服务器也不会得到更多选票。</translation>
    </message>
</context>
<context>
    <name>FileBackend</name>
    <message>
        <source>%1 has other servers than the scenario. Change the cluster line.</source>
        <translation>%1 中的服务器与场景不同。请修改 cluster 行。</translation>
    </message>
    <message>
        <source>This is a trace. You can view it, but not change it. To act on servers, open a scenario or create a cluster.</source>
        <translation>这是一份跟踪文件。你可以查看，但不能更改。要操作服务器，请打开场景或新建集群。</translation>
    </message>
    <message>
        <source>The trace ends here. Use the timeline to go back.</source>
        <translation>跟踪文件到此结束。可以在时间线上回看。</translation>
    </message>
</context>
<context>
    <name>FileBranchPlayer</name>
    <message>
        <source>a run can have at most %1 branches</source>
        <translation>一次运行最多可以有 %1 个分支</translation>
    </message>
</context>
<context>
    <name>FileKind</name>
    <message>
        <source>an SQLite database</source>
        <translation>SQLite 数据库</translation>
    </message>
    <message>
        <source>a picture (PNG)</source>
        <translation>图片（PNG）</translation>
    </message>
    <message>
        <source>a picture (JPEG)</source>
        <translation>图片（JPEG）</translation>
    </message>
    <message>
        <source>a picture (GIF)</source>
        <translation>图片（GIF）</translation>
    </message>
    <message>
        <source>a picture (BMP)</source>
        <translation>图片（BMP）</translation>
    </message>
    <message>
        <source>an audio, video or image file (RIFF)</source>
        <translation>音频、视频或图像文件（RIFF）</translation>
    </message>
    <message>
        <source>a PDF document</source>
        <translation>PDF 文档</translation>
    </message>
    <message>
        <source>formatted text (RTF)</source>
        <translation>带格式的文本（RTF）</translation>
    </message>
    <message>
        <source>a ZIP archive or an office document</source>
        <translation>ZIP 压缩包或 Office 文档</translation>
    </message>
    <message>
        <source>an office document</source>
        <translation>Office 文档</translation>
    </message>
    <message>
        <source>a compressed file (gzip)</source>
        <translation>压缩文件（gzip）</translation>
    </message>
    <message>
        <source>a compressed file (bzip2)</source>
        <translation>压缩文件（bzip2）</translation>
    </message>
    <message>
        <source>a compressed file (xz)</source>
        <translation>压缩文件（xz）</translation>
    </message>
    <message>
        <source>a compressed file (zstd)</source>
        <translation>压缩文件（zstd）</translation>
    </message>
    <message>
        <source>a program</source>
        <translation>程序</translation>
    </message>
    <message>
        <source>an etcd server&apos;s log</source>
        <translation>etcd 服务器的日志</translation>
    </message>
    <message>
        <source>another program&apos;s log (JSON)</source>
        <translation>其他程序的日志（JSON）</translation>
    </message>
    <message>
        <source>JSON of another kind</source>
        <translation>其他类型的 JSON</translation>
    </message>
    <message>
        <source>a web page or XML</source>
        <translation>网页或 XML</translation>
    </message>
    <message>
        <source>a Raft server&apos;s log</source>
        <translation>Raft 服务器的日志</translation>
    </message>
    <message>
        <source>another program&apos;s log</source>
        <translation>其他程序的日志</translation>
    </message>
    <message>
        <source>a settings file (INI)</source>
        <translation>设置文件（INI）</translation>
    </message>
    <message>
        <source>a table (CSV)</source>
        <translation>表格（CSV）</translation>
    </message>
    <message>
        <source>binary data</source>
        <translation>二进制数据</translation>
    </message>
    <message>
        <source>%1: this is a trace, not a scenario; open it in the window, or draw it with flotilla-cli render</source>
        <translation>%1：这是跟踪文件，不是场景；请在窗口中打开，或用 flotilla-cli render 绘制</translation>
    </message>
    <message>
        <source>%1: this is %2, not a scenario. A scenario is a text file that begins with a line such as &quot;cluster S1 S2 S3&quot;</source>
        <translation>%1：这是%2，不是场景。场景是文本文件，以 &quot;cluster S1 S2 S3&quot; 这样的一行开始</translation>
    </message>
    <message>
        <source>%1: this is a scenario or other text, not a trace. To make a trace of a scenario: flotilla-cli run %1 --trace run.ndjson</source>
        <translation>%1：这是场景或其他文本，不是跟踪文件。要由场景生成跟踪文件：flotilla-cli run %1 --trace run.ndjson</translation>
    </message>
    <message>
        <source>%1: this is %2, not a trace in the format flotilla-trace/1. trace.md in the manual describes the format</source>
        <translation>%1：这是%2，不是 flotilla-trace/1 格式的跟踪文件。手册中的 trace.md 描述了该格式</translation>
    </message>
    <message>
        <source>an assignment</source>
        <translation>一份作业</translation>
    </message>
    <message>
        <source>a student&apos;s hand-in</source>
        <translation>学生提交的答卷</translation>
    </message>
    <message>
        <source>it belongs to an SQLite database</source>
        <translation>它属于一个 SQLite 数据库</translation>
    </message>
</context>
<context>
    <name>Files</name>
    <message>
        <source>another program probably has it open, and would have to close it first</source>
        <translation>可能有另一个程序打开了该文件，需要先在那里关闭它</translation>
    </message>
    <message>
        <source>%1 is not replaced, because its copy %2 cannot be written: %3. Choose another name or place.</source>
        <translation>未替换 %1，因为无法写入它的副本 %2：%3。请另选名称或位置。</translation>
    </message>
</context>
<context>
    <name>FolderHistory</name>
    <message>
        <source>%1 cannot be used: another program has locked it. Write or revert the changes in that program, or close it</source>
        <translation>无法使用 %1：另一个程序锁定了它。请在该程序中写入或撤销更改，或关闭该程序</translation>
    </message>
    <message>
        <source>This folder had two histories. The run continues the recorded one. The other one, with its leader_logs.db, is kept in %1.</source>
        <translation>此文件夹中有两份历史。运行将接续有记录的那一份。另一份及其 leader_logs.db 保留在 %1。</translation>
    </message>
    <message>
        <source>%1 cannot be written (%2)</source>
        <translation>无法写入 %1（%2）</translation>
    </message>
    <message>
        <source>The databases may lack the end of the last run, and its record cannot be played.</source>
        <translation>数据库可能缺少上次运行的结尾，且其记录无法重放。</translation>
    </message>
    <message>
        <source>the folder %1 is in use by another Flotilla; close that, or choose another folder</source>
        <translation>文件夹 %1 正被另一个 Flotilla 使用；请关闭它，或选择其他文件夹</translation>
    </message>
    <message>
        <source>%1 cannot be deleted; close the program that has it open</source>
        <translation>无法删除 %1；请关闭打开了它的程序</translation>
    </message>
    <message>
        <source>%1 cannot be written</source>
        <translation>无法写入 %1</translation>
    </message>
</context>
<context>
    <name>ForgetsCase</name>
    <message>
        <source>%1 loses its %2 in a crash. Is that safe?</source>
        <translation>%1 在崩溃中丢失了 %2。这安全吗？</translation>
    </message>
    <message>
        <source>The mark in a log is that server&apos;s commitIndex.</source>
        <translation>日志中的标记是该服务器的 commitIndex。</translation>
    </message>
    <message>
        <source>No message is in flight. Otherwise, all servers follow Raft&apos;s rules. Does the cluster stay safe, whatever happens next?</source>
        <translation>没有消息在传输中。除此之外，所有服务器都遵守 Raft 的规则。无论接下来发生什么，集群都能保持安全吗？</translation>
    </message>
    <message>
        <source>Choose an answer.</source>
        <translation>请选择一个答案。</translation>
    </message>
    <message>
        <source>Safe in every state: it need not be on the disk</source>
        <translation>任何状态下都安全：它不必保存在磁盘上</translation>
    </message>
    <message>
        <source>Safe in this state, but not in all</source>
        <translation>在这个状态下安全，但并非总是如此</translation>
    </message>
    <message>
        <source>Unsafe in this state</source>
        <translation>在这个状态下不安全</translation>
    </message>
    <message>
        <source>Safety can be violated.</source>
        <translation>安全性可能被违反。</translation>
    </message>
    <message>
        <source>This loss is harmless.</source>
        <translation>这种丢失没有危害。</translation>
    </message>
    <message>
        <source>Nothing can go wrong in this state.</source>
        <translation>在这个状态下不会出问题。</translation>
    </message>
    <message>
        <source>It has to be on the disk.</source>
        <translation>它必须保存在磁盘上。</translation>
    </message>
    <message>
        <source>%1 is persistent state (Figure 2). Other servers rely on it when they count a majority.</source>
        <translation>%1 是持久状态（图 2）。其他服务器在统计多数派时依赖它。</translation>
    </message>
    <message>
        <source>Watch it fail in another state</source>
        <translation>观看它在另一个状态下出错</translation>
    </message>
    <message>
        <source>Has another server counted on this variable? If so, count that majority again without it.</source>
        <translation>有别的服务器依赖过这个变量吗？如果有，去掉它再数一次那个多数派。</translation>
    </message>
    <message>
        <source>Votes for %1 in term %2: %3.</source>
        <translation>在任期 %2 投票给 %1 的有：%3。</translation>
    </message>
    <message>
        <source>The others have not voted in that term.</source>
        <translation>其余服务器在该任期没有投票。</translation>
    </message>
    <message>
        <source>This is another state than that of the question.</source>
        <translation>这是另一个状态，不是题目中的状态。</translation>
    </message>
</context>
<context>
    <name>HandIn</name>
    <message>
        <source>it has an unknown format; try a newer version of Flotilla</source>
        <translation>它的格式未知；请试试更新版本的 Flotilla</translation>
    </message>
    <message>
        <source>its end is missing; ask for the file again</source>
        <translation>它的结尾缺失；请重新索取该文件</translation>
    </message>
    <message>
        <source>it was changed after it was saved; ask for the file again</source>
        <translation>它在保存后被改动过；请重新索取该文件</translation>
    </message>
    <message>
        <source>Answers of %1 to “%2”. Hand this file in as it is.</source>
        <translation>%1 对“%2”的答案。请原样提交此文件。</translation>
    </message>
</context>
<context>
    <name>Headline</name>
    <message>
        <source>%1 %2</source>
        <translation>%1 %2</translation>
    </message>
    <message>
        <source>None of the watched members leads.</source>
        <translation>被观察的成员都不是领导者。</translation>
    </message>
    <message>
        <source>%1 servers</source>
        <translation>%1 台服务器</translation>
    </message>
    <message>
        <source>%1 voters</source>
        <translation>%1 个投票者</translation>
    </message>
    <message>
        <source>%1 leads term %2.</source>
        <translation>%1 是任期 %2 的领导者。</translation>
    </message>
    <message>
        <source>%1 lead term %2 at the same time.</source>
        <translation>%1 同时领导任期 %2。</translation>
    </message>
    <message>
        <source>A term must have one leader at most: Election Safety is violated.</source>
        <translation>一个任期最多只能有一个领导者：选举安全性被违反。</translation>
    </message>
    <message>
        <source>%1 is a candidate for term %2.</source>
        <translation>%1 是任期 %2 的候选者。</translation>
    </message>
    <message>
        <source>%1 servers are candidates for term %2.</source>
        <translation>%1 台服务器是任期 %2 的候选者。</translation>
    </message>
    <message>
        <source>%1 are candidates for term %2.</source>
        <translation>%1 是任期 %2 的候选者。</translation>
    </message>
    <message>
        <source>It needs the votes of a majority.</source>
        <translation>它需要多数派的选票。</translation>
    </message>
    <message>
        <source>It has %1 votes, and needs both majorities.</source>
        <translation>它有 %1 张选票，需要两个多数派。</translation>
    </message>
    <message>
        <source>It has %1 votes, and needs %2.</source>
        <translation>它有 %1 张选票，需要 %2 张。</translation>
    </message>
    <message>
        <source>It is not a voter, but its own log says that it is.</source>
        <translation>它已不是投票者，只是自己的日志里还没有这次变更。</translation>
    </message>
    <message>
        <source>Only %1 are running.</source>
        <translation>只有 %1 在运行。</translation>
    </message>
    <message>
        <source>A decision needs both majorities.</source>
        <translation>每个决定都需要两个多数派。</translation>
    </message>
    <message>
        <source>A decision needs %1.</source>
        <translation>每个决定需要 %1 个。</translation>
    </message>
    <message>
        <source>%1 leads term %2, but is paused.</source>
        <translation>%1 是任期 %2 的领导者，但已暂停。</translation>
    </message>
    <message>
        <source>It sends no heartbeats and handles no messages until it is resumed.</source>
        <translation>在恢复之前，它不发送心跳，也不处理消息。</translation>
    </message>
    <message>
        <source>%1 leads term %2 without a majority.</source>
        <translation>%1 是任期 %2 的领导者，但没有多数派。</translation>
    </message>
    <message>
        <source>All its entries are committed.</source>
        <translation>所有条目都已提交。</translation>
    </message>
    <message>
        <source>Entry %1 is on %2.</source>
        <translation>条目 %1 在 %2上。</translation>
    </message>
    <message>
        <source>Entry %1, %2, is on %3.</source>
        <translation>条目 %1（%2）在 %3上。</translation>
    </message>
    <message>
        <source>It is from term %1, so it waits for an entry of term %2.</source>
        <translation>它属于任期 %1，所以要等待任期 %2 的条目。</translation>
    </message>
    <message>
        <source>It needs both majorities.</source>
        <translation>它需要两个多数派。</translation>
    </message>
    <message>
        <source>One more, and %2 can commit it.</source>
        <translation>再多一个副本，%2 就能提交。</translation>
    </message>
    <message>
        <source>%1 more, and %2 can commit it.</source>
        <translation>再多 %1 个副本，%2 就能提交。</translation>
    </message>
    <message>
        <source>%1 does not know that yet: its commitIndex is %2.</source>
        <translation>%1 还不知道：它的 commitIndex 是 %2。</translation>
    </message>
    <message>
        <source>A change of members is under way.</source>
        <translation>成员变更正在进行。</translation>
    </message>
    <message>
        <source>%1 does not have them all yet.</source>
        <translation>%1 的日志还没追上。</translation>
    </message>
    <message>
        <source>%1 servers do not have them all yet.</source>
        <translation>%1 台服务器的日志还没追上。</translation>
    </message>
    <message>
        <source>Its heartbeats restart the followers&apos; election timers.</source>
        <translation>心跳不断重置跟随者的选举计时器。</translation>
    </message>
    <message>
        <source>There is no leader.</source>
        <translation>没有领导者。</translation>
    </message>
    <message>
        <source>No server is running.</source>
        <translation>没有服务器在运行。</translation>
    </message>
    <message>
        <source>%1 asks whether it could be elected.</source>
        <translation>%1 发起预投票。</translation>
    </message>
    <message>
        <source>So far, %1 would vote for it. Its term stays %2.</source>
        <translation>目前有 %1会投票给它。它的任期仍是 %2。</translation>
    </message>
    <message>
        <source>The first server whose election timer expires asks for votes.</source>
        <translation>选举计时器最先到期的服务器会请求投票。</translation>
    </message>
    <message>
        <source>The election timer of %1 expires first. Then %1 asks for votes.</source>
        <translation>%1 的选举计时器最先到期，随后 %1 会请求投票。</translation>
    </message>
    <message>
        <source>%1 leads term %2, but waits for its disk.</source>
        <translation>%1 是任期 %2 的领导者，但在等待磁盘。</translation>
    </message>
    <message>
        <source>%1 leads term %2, but waits for other disks.</source>
        <translation>%1 是任期 %2 的领导者，但在等待其他服务器的磁盘。</translation>
    </message>
    <message>
        <source>Too many voters handle no messages until their saves end.</source>
        <translation>太多投票者在持久化结束之前不处理任何消息。</translation>
    </message>
    <message>
        <source>It sends no heartbeats and handles no messages until its save has ended.</source>
        <translation>持久化结束之前，它不发送心跳，也不处理消息。</translation>
    </message>
    <message>
        <source>A copy counts only when it is saved.</source>
        <translation>副本持久化之后才算数。</translation>
    </message>
    <message>
        <source>But entry %1 is not on a majority of the disks: a power failure can lose it.</source>
        <translation>但条目 %1 还没有在多数派上落盘，断电就可能丢失。</translation>
    </message>
    <message>
        <source>But entries %2 to %1 are not on a majority of the disks: a power failure can lose them.</source>
        <translation>但条目 %2 到 %1 还没有在多数派上落盘，断电就可能丢失。</translation>
    </message>
    <message>
        <source>%2 servers have lost entries.</source>
        <translation>%2 台服务器丢失了条目。</translation>
    </message>
    <message>
        <source>%1 have lost entries.</source>
        <translation>%1 丢失了条目。</translation>
    </message>
    <message>
        <source>%1 has lost %2: %3.</source>
        <translation>%1 丢失了%2：%3。</translation>
    </message>
    <message>
        <source>%1 has lost %2, which had not reached its disk.</source>
        <translation>%1 丢失了尚未落盘的%2。</translation>
    </message>
    <message>
        <source>%1 waits for its timer.</source>
        <translation>%1 在等待超时。</translation>
    </message>
    <message>
        <source>It asked %1, and does not know that %1 is down. When the timer expires, it tries another server.</source>
        <translation>它把请求发给了 %1，不知道 %1 已宕机。超时后它会换一台服务器。</translation>
    </message>
    <message>
        <source>%1 redirects %2 to %3.</source>
        <translation>%1 把 %2 重定向到 %3。</translation>
    </message>
    <message>
        <source>Only a leader takes commands.</source>
        <translation>只有领导者接受命令。</translation>
    </message>
    <message>
        <source>%1 tries %2.</source>
        <translation>%1 改向 %2 发送。</translation>
    </message>
    <message>
        <source>It has had no answer, so it sends its command again.</source>
        <translation>它没有收到回复，所以重发命令。</translation>
    </message>
    <message>
        <source>%1 could not name a leader. When the timer expires, the client tries another server.</source>
        <translation>%1 不知道谁是领导者。超时后客户端会换一台服务器。</translation>
    </message>
    <message>
        <source>%1 has not answered. When the timer expires, the client tries another server.</source>
        <translation>%1 没有回复。超时后客户端会换一台服务器。</translation>
    </message>
    <message>
        <source>%1 does not have them all yet, and waits for the next heartbeat.</source>
        <translation>%1 的日志还没追上，正在等下一次心跳。</translation>
    </message>
    <message>
        <source>Members that reply to status requests: %1 of %2.</source>
        <translation>%2 个成员中有 %1 个回复状态请求。</translation>
    </message>
    <message>
        <source>It has %1 votes. Too many servers refuse theirs, so it gets no majority in this term.</source>
        <translation>它有 %1 张选票。拒绝投票的服务器太多，所以它在本任期得不到多数派。</translation>
    </message>
    <message>
        <source>Only %1 is running.</source>
        <translation>只有 %1 在运行。</translation>
    </message>
    <message>
        <source>The running servers have too few votes left for any of them.</source>
        <translation>运行中的服务器剩下的选票，不足以让其中任何一个当选。</translation>
    </message>
    <message>
        <source>A candidate leads once it has the votes of a majority.</source>
        <translation>候选者得到多数派的选票后成为领导者。</translation>
    </message>
    <message>
        <source>It can exchange messages with no other server.</source>
        <translation>它无法与任何其他服务器互通消息。</translation>
    </message>
    <message>
        <source>It can exchange messages with only %1, counting itself.</source>
        <translation>算上自己，它只能与 %1互通消息。</translation>
    </message>
    <message>
        <source>It can exchange messages with only %1.</source>
        <translation>它只能与 %1互通消息。</translation>
    </message>
    <message>
        <source>%1 still acts as leader of term %2.</source>
        <translation>%1 仍以任期 %2 的领导者自居。</translation>
    </message>
    <message>
        <source>Too many voters have a higher term, and reject its messages.</source>
        <translation>太多投票者的任期更高，会拒绝它的消息。</translation>
    </message>
    <message>
        <source>%1 can commit it once a majority has confirmed it.</source>
        <translation>多数派确认后，%1 就能提交它。</translation>
    </message>
    <message>
        <source>It gets no replies from %1, but the others are enough.</source>
        <translation>它收不到 %1 的回复，但其余服务器已经足够。</translation>
    </message>
    <message>
        <source>It gets no replies from %1 servers, but the others are enough.</source>
        <translation>它收不到 %1 台服务器的回复，但其余服务器已经足够。</translation>
    </message>
    <message>
        <source>The election timers of %1 servers expire at the same time.</source>
        <translation>%1 台服务器的选举计时器同时到期。</translation>
    </message>
    <message>
        <source>%1 still acts as leader of the older term %2.</source>
        <translation>%1 仍以较旧任期 %2 的领导者身份行事。</translation>
    </message>
    <message>
        <source>Its snapshot goes beyond its commitIndex.</source>
        <translation>它的快照超出了它的 commitIndex。</translation>
    </message>
    <message>
        <source>Of the voters that a majority can answer, %1 has the earliest election timer.</source>
        <translation>在能得到多数派回复的投票者中，%1 的选举计时器最先到期。</translation>
    </message>
</context>
<context>
    <name>Json</name>
    <message>
        <source>each line must be one JSON object that begins with {</source>
        <translation>每行必须是一个以 { 开头的 JSON 对象</translation>
    </message>
    <message>
        <source>objects and lists are nested too deeply</source>
        <translation>对象和列表嵌套得太深</translation>
    </message>
    <message>
        <source>the key &quot;%1&quot; is given twice; keep one</source>
        <translation>键 &quot;%1&quot; 出现了两次；请只保留一个</translation>
    </message>
    <message>
        <source>expected %1</source>
        <translation>应为 %1</translation>
    </message>
    <message>
        <source>a trace has no null; leave the field out, or write &quot;&quot; for “no server”</source>
        <translation>跟踪文件里没有 null；请省去该字段，或写 &quot;&quot; 表示没有服务器</translation>
    </message>
    <message>
        <source>expected a whole number</source>
        <translation>应为整数</translation>
    </message>
    <message>
        <source>this number is too large</source>
        <translation>数字太大</translation>
    </message>
    <message>
        <source>expected a string in quotes, a whole number, true, false, [ or {</source>
        <translation>应为带引号的字符串、整数、true、false、[ 或 {</translation>
    </message>
    <message>
        <source>a trace has whole numbers only</source>
        <translation>跟踪文件里的数字都是整数</translation>
    </message>
    <message>
        <source>a string must be in quotes</source>
        <translation>字符串必须放在引号里</translation>
    </message>
    <message>
        <source>expected true or false</source>
        <translation>应为 true 或 false</translation>
    </message>
    <message>
        <source>the closing &quot; of this string is missing</source>
        <translation>这个字符串缺少结尾的 &quot;</translation>
    </message>
    <message>
        <source>a text has no closing &quot;</source>
        <translation>有一段文本缺少结尾的 &quot;</translation>
    </message>
    <message>
        <source>control character in a string; write it as \u00XX</source>
        <translation>字符串中有控制字符；请写成 \u00XX</translation>
    </message>
    <message>
        <source>these bytes are not UTF-8; save the file as UTF-8</source>
        <translation>这些字节不是 UTF-8；请把文件保存为 UTF-8</translation>
    </message>
    <message>
        <source>unknown escape sequence; for a backslash write \\</source>
        <translation>未知的转义序列；反斜杠请写成 \\</translation>
    </message>
    <message>
        <source>\u needs four hexadecimal digits</source>
        <translation>\u 需要四个十六进制数字</translation>
    </message>
    <message>
        <source>this \u has one half of a surrogate pair; write both halves</source>
        <translation>此 \u 只有代理对的一半；请写出两半</translation>
    </message>
    <message>
        <source>unexpected text after the JSON object; put each object on its own line</source>
        <translation>JSON 对象之后有多余的文字；请让每个对象单独占一行</translation>
    </message>
    <message>
        <source>there is more text behind the JSON object</source>
        <translation>JSON 对象之后还有多余的文本</translation>
    </message>
    <message>
        <source>column %1: %2</source>
        <translation>第 %1 列：%2</translation>
    </message>
</context>
<context>
    <name>KeyCap</name>
    <message>
        <source>“%1” (in the menu %2)</source>
        <translation>“%1”（在“%2”菜单中）</translation>
    </message>
    <message>
        <source>Enter</source>
        <translation>回车</translation>
    </message>
    <message>
        <source>Return</source>
        <translation>Return</translation>
    </message>
    <message>
        <source>Menu</source>
        <translation>菜单键</translation>
    </message>
    <message>
        <source>“%1” (in its context menu)</source>
        <translation>“%1”（在它的右键菜单中）</translation>
    </message>
    <message>
        <source>“%1” (Help &gt; Ask a question)</source>
        <translation>“%1”（帮助 &gt; 提问）</translation>
    </message>
</context>
<context>
    <name>Lesson</name>
    <message>
        <source>A first election</source>
        <translation>第一次选举</translation>
    </message>
    <message>
        <source>Let the election timer of S1 expire: right-click S1 and choose “Let the timer expire”.</source>
        <translation>让 S1 的选举计时器到期：右键点击 S1，选择“让计时器到期”。</translation>
    </message>
    <message>
        <source>Heartbeats</source>
        <translation>心跳</translation>
    </message>
    <message>
        <source>Pause the leader: right-click it and choose “Pause”. A paused server neither sends nor handles messages, but it keeps its state.</source>
        <translation>暂停领导者：右键点击它，选择“暂停”。暂停的服务器不收发消息，但状态都还在。</translation>
    </message>
    <message>
        <source>Resume the old leader: right-click it and choose “Resume”.</source>
        <translation>恢复旧领导者：右键点击它，选择“恢复”。</translation>
    </message>
    <message>
        <source>How a command is committed</source>
        <translation>命令是怎样提交的</translation>
    </message>
    <message>
        <source>The leader crashes</source>
        <translation>领导者崩溃</translation>
    </message>
    <message>
        <source>Crash the leader: click it.</source>
        <translation>让领导者崩溃：点击它。</translation>
    </message>
    <message>
        <source>The client sent its command to the old leader first and got no reply. So it tried another server, which now redirects it to the new leader.</source>
        <translation>客户端先把命令发给了旧领导者，没有收到回复，于是换了一台服务器。这台服务器把它重定向到新领导者。</translation>
    </message>
    <message>
        <source>The command is committed although one server is down. A majority of the servers is enough for elections and commits. A follower&apos;s values change only when a later message tells it of the commit.</source>
        <translation>虽然有一台服务器宕机，命令还是提交了。选举和提交都只需要多数派。跟随者要等后续消息告知提交之后，它的值才会改变。</translation>
    </message>
    <message>
        <source>Restart the crashed server: click it.</source>
        <translation>重启崩溃的服务器：点击它。</translation>
    </message>
    <message>
        <source>A split vote</source>
        <translation>选票瓜分</translation>
    </message>
    <message>
        <source>Now there are four candidates. Each has voted for itself and asks the other three for their votes. A majority is three of four votes.</source>
        <translation>现在有四个候选者，各自投自己一票，再向另外三台请求投票。四票中要拿到三票才算多数派。</translation>
    </message>
    <message>
        <source>All replies reject the request, because each server has already voted in this term. So each candidate has one vote only. This is a split vote: term 1 will have no leader.</source>
        <translation>所有请求都被拒绝，因为每台服务器在本任期都已投过票。每个候选者只有一票。这就是选票瓜分：任期 1 选不出领导者。</translation>
    </message>
    <message>
        <source>One timer expired first, and its server got the votes before the other timers expired.

The authors of Raft first tried to rank the servers, but each solution had new special cases. Random timeouts are simpler.</source>
        <translation>一台服务器最先超时，赶在其他服务器超时之前拿到了选票。

Raft 的作者起初试过给服务器排优先级，但每种方案都会带来新的边界情况。随机超时更简单。</translation>
    </message>
    <message>
        <source>A network partition</source>
        <translation>网络分区</translation>
    </message>
    <message>
        <source>S2 is the leader. In this lesson all servers keep running, but the network fails.</source>
        <translation>S2 是领导者。本课中服务器都不会宕机，出故障的是网络。</translation>
    </message>
    <message>
        <source>C1 has sent the command x=2 to S2. It is stored on S1 and S2 only. Two of five servers are not a majority, so S2 cannot commit it, and the client gets no reply.</source>
        <translation>C1 把命令 x=2 发给了 S2，但只有 S1 和 S2 存储了它。五台中的两台不是多数派，所以 S2 无法提交，客户端也收不到回复。</translation>
    </message>
    <message>
        <source>Heal the network: click “Heal all links”.</source>
        <translation>修复网络：点击“修复所有链路”。</translation>
    </message>
    <message>
        <source>Log repair</source>
        <translation>日志修复</translation>
    </message>
    <message>
        <source>Why a majority isn&apos;t enough</source>
        <translation>为什么多数派还不够</translation>
    </message>
    <message>
        <source>S1 has crashed. S5 was elected in term 3 with the votes of S3 and S4, which have no entry 2. S5 has just received the entry “three” from a client, and its links fail.

So there are two different entries at index 2. That is allowed, because neither is committed.</source>
        <translation>S1 崩溃了。S3 和 S4 没有条目 2，S5 靠它们的选票在任期 3 当选。S5 刚收到客户端的条目“three”，链路就断了。

于是索引 2 上有了两个不同的条目。这没有问题，因为两个都没提交。</translation>
    </message>
    <message>
        <source>So Raft has this rule: a leader counts copies only for entries of its own term. If such an entry is on a majority, no server with an older log can be elected. Then the entry is committed, and all earlier entries with it.

The entry “three” waits for this.</source>
        <translation>所以 Raft 规定：领导者只能靠统计副本数来提交本任期的条目。这样的条目一旦复制到多数派，日志较旧的服务器就无法当选。它提交时，之前的条目也一并提交。

“three”正在等这样一个条目。</translation>
    </message>
    <message>
        <source>A client that retries</source>
        <translation>客户端重试</translation>
    </message>
    <message>
        <source>C1 sends the command “pay 5”. It must be applied exactly once.

Press Next and follow the command.</source>
        <translation>C1 发送命令“pay 5”。这条命令必须恰好应用一次。

按“下一页”，跟踪这条命令。</translation>
    </message>
    <message>
        <source>Drop the reply: right-click it and choose “Drop”.</source>
        <translation>丢弃回复：右键点击它，选择“丢弃”。</translation>
    </message>
    <message>
        <source>C1 receives no reply. It cannot know whether the command or the reply was lost. So it waits half a second and sends the command again.</source>
        <translation>C1 没有收到回复，也无法判断丢的是命令还是回复，只好等半秒后重发。</translation>
    </message>
    <message>
        <source>Break the rules</source>
        <translation>打破规则</translation>
    </message>
    <message>
        <source>Now each server votes for every candidate that asks. With one candidate, this does no harm.</source>
        <translation>现在服务器会投票给每一个来请求的候选者。只有一个候选者时，这不会出问题。</translation>
    </message>
    <message>
        <source>The rule is enabled again, all servers were restarted, and there is one leader.

The second rule: each command of a client has a serial number.</source>
        <translation>规则已重新启用，所有服务器都已重启，只有一个领导者。

第二条规则：客户端的每条命令都有序列号。</translation>
    </message>
    <message>
        <source>Drop the reply: right-click it and choose “Drop”. Then wait until C1 sends the command again.</source>
        <translation>丢弃回复：右键点击它，选择“丢弃”。然后等 C1 再次发送命令。</translation>
    </message>
    <message>
        <source>C1 sent the command again, and no server recognised it. So the log has “pay 5” twice, and it was applied twice. The guarantee “Applied once” is violated.</source>
        <translation>C1 重发了命令，但没有服务器认出它是重复的。日志里有两条“pay 5”，应用了两次。这违反了“只应用一次”。</translation>
    </message>
    <message>
        <source>The third rule: voters compare logs. To test it, one server must have an old log. The links of S5 were cut while two commands were committed, x=1 and x=2.</source>
        <translation>第三条规则：投票者比较日志。要验证它，得有一台服务器的日志落后。提交 x=1 和 x=2 时，S5 的链路是断开的。</translation>
    </message>
    <message>
        <source>The leader has crashed, and the links of S5 are healed. S5 does not have the two commands yet. With the rule enabled, it would get no vote.</source>
        <translation>领导者崩溃了，S5 的链路已修复，但 S5 还没有那两条命令。这条规则启用时，它一票也拿不到。</translation>
    </message>
    <message>
        <source>Let the election timer of S5 expire: right-click S5 and choose “Let the timer expire”.</source>
        <translation>让 S5 的选举计时器到期：右键点击 S5，选择“让计时器到期”。</translation>
    </message>
    <message>
        <source>Figure 7: a leader repairs its followers&apos; logs</source>
        <translation>图 7：领导者修复跟随者的日志</translation>
    </message>
    <message>
        <source>An entry of the current term is on a majority. So it is committed, and all earlier entries with it.</source>
        <translation>本任期的条目已复制到多数派，因此提交，之前的条目也一并提交。</translation>
    </message>
    <message>
        <source>Figure 8 (d): an entry on a majority is overwritten</source>
        <translation>图 8 (d)：多数派上的条目被覆盖</translation>
    </message>
    <message>
        <source>Figure 8 (e): an entry of the leader&apos;s own term makes it safe</source>
        <translation>图 8 (e)：本任期的条目保证安全</translation>
    </message>
    <message>
        <source>A bad network</source>
        <translation>不可靠的网络</translation>
    </message>
    <message>
        <source>The network drops 20 % of all messages, duplicates 10 % and reorders some.</source>
        <translation>网络丢弃 20 % 的消息，重复 10 %，并使一些消息乱序。</translation>
    </message>
    <message>
        <source>Repeated commands were applied once: the log has six commands, and one no-op per leader.</source>
        <translation>重复的命令只应用一次：日志有六条命令，每个领导者还有一个 no-op。</translation>
    </message>
    <message>
        <source>A partition</source>
        <translation>网络分区</translation>
    </message>
    <message>
        <source>The other three servers have elected a leader in a newer term. Now there are two leaders, each in a different term.</source>
        <translation>另外三台服务器在更高的任期选出了领导者。现在有两个领导者，任期不同。</translation>
    </message>
    <message>
        <source>The old leader cannot commit commands: two of five servers are not a majority. The new leader can.</source>
        <translation>旧领导者无法提交命令：五台服务器中的两台不是多数。新领导者可以。</translation>
    </message>
    <message>
        <source>All servers are candidates now, and each has voted for itself. No server can win this term.</source>
        <translation>现在所有服务器都是候选者，每个都投票给自己。没有服务器能赢得这个任期。</translation>
    </message>
    <message>
        <source>A walk through Raft</source>
        <translation>Raft 全程演示</translation>
    </message>
    <message>
        <source>A majority has voted for it, so it is the leader. Its heartbeats keep the other servers followers.</source>
        <translation>它拿到了多数派的选票，成为领导者，并靠心跳维持地位。</translation>
    </message>
    <message>
        <source>That server is not the leader, but it redirects the client to the new leader.</source>
        <translation>那台服务器不是领导者，但它把客户端重定向到新领导者。</translation>
    </message>
    <message>
        <source>Its uncommitted entry was replaced, and it has received all missing entries.</source>
        <translation>它未提交的条目被替换，它也收到了所有缺少的条目。</translation>
    </message>
    <message>
        <source>The log continues after its last entry. No committed entry is lost.</source>
        <translation>日志接着最后一个条目继续增长。已提交的条目一个也没丢。</translation>
    </message>
    <message>
        <source>d still has its two extra entries. They are not in conflict yet: the leader has no entry 11.</source>
        <translation>d 仍有两个多余的条目。它们还没有冲突：领导者没有条目 11。</translation>
    </message>
    <message>
        <source>Each rule of Raft protects a guarantee. In this lesson you disable three rules and see which guarantee is violated.</source>
        <translation>Raft 的每条规则都对应一项保证。本课中你将关闭三条规则，看看分别会违反哪项保证。</translation>
    </message>
    <message>
        <source>Disable “One vote per term” in the panel “Break a rule”.</source>
        <translation>在“打破规则”面板中关闭“每任期一票”。</translation>
    </message>
    <message>
        <source>Disable “Commands have serial numbers”.</source>
        <translation>关闭“命令有序列号”。</translation>
    </message>
    <message>
        <source>Disable “Voters compare logs”.</source>
        <translation>关闭“投票者比较日志”。</translation>
    </message>
    <message>
        <source>A server that returns</source>
        <translation>服务器重新连入</translation>
    </message>
    <message>
        <source>A server that sees a higher term becomes a follower, and a leader is no exception. So S1 stepped down, and the cluster had to elect a leader again, although nothing was wrong with S1.</source>
        <translation>看到更高任期的服务器会成为跟随者，领导者也不例外。因此 S1 退位，集群必须重新选举领导者，尽管 S1 一切正常。</translation>
    </message>
    <message>
        <source>With pre-vote, a server first asks the others whether they would vote for it. Its term stays as it is. Only if a majority says yes does it start an election.

This is switched on now.</source>
        <translation>启用预投票后，服务器先询问其他服务器是否会投票给自己，任期保持不变。多数派同意后，它才真正发起选举。

现在预投票已启用。</translation>
    </message>
    <message>
        <source>S3 keeps asking, but its term no longer rises.</source>
        <translation>S3 不断询问，但它的任期不再升高。</translation>
    </message>
    <message>
        <source>S3 is back and follows the leader. Nobody had to step down.

Most production systems work this way. “Snapshots, members, fast reads” in the manual shows what else they add to Raft.</source>
        <translation>S3 重新连入，继续跟随领导者，领导者无需退位。

大多数生产系统都是这样做的。它们对 Raft 的其他扩展见手册的“Snapshots, members, fast reads”一页。</translation>
    </message>
    <message>
        <source>Hand over the leadership</source>
        <translation>领导权转移</translation>
    </message>
    <message>
        <source>Crash S1: click it.</source>
        <translation>让 S1 崩溃：点击它。</translation>
    </message>
    <message>
        <source>The new leader has to be restarted too. This time it hands over before it stops: it sends another server all entries that this one lacks, and then a TimeoutNow message. The receiver starts an election at once.</source>
        <translation>新领导者也要重启。这一次它先交接再停止：把另一台服务器缺少的条目补齐，再发送 TimeoutNow。对方收到后立即发起选举。</translation>
    </message>
    <message>
        <source>Right-click S1, and choose “Transfer leadership to S1”.</source>
        <translation>右键点击 S1，选择“把领导权转移给 S1”。</translation>
    </message>
    <message>
        <source>Disable “A vote counts once” in the panel “Break a rule”.</source>
        <translation>在“打破规则”面板中关闭“一张选票只计一次”。</translation>
    </message>
    <message>
        <source>Duplicate the vote: right-click the hollow diamond and choose “Duplicate”.</source>
        <translation>复制这张选票：右键点击空心菱形，选择“复制”。</translation>
    </message>
    <message>
        <source>S2 has counted the vote of S3 twice and leads with two votes. On the other side, S1 does not know that and still leads three servers. Now C1 sends a command.</source>
        <translation>S2 把 S3 的选票计了两次，凭两票当上了领导者。在另一边，S1 不知道这件事，仍然领导着三台服务器。现在 C1 发送一条命令。</translation>
    </message>
    <message>
        <source>Reads that are fast and right</source>
        <translation>又快又正确的读</translation>
    </message>
    <message>
        <source>Disable “A leader checks before it reads” in the panel “Break a rule”.</source>
        <translation>在“打破规则”面板中关闭“领导者读取前先确认”。</translation>
    </message>
    <message>
        <source>Read x at S1: right-click S1, choose “Send here”, type get x and press {key:Return}.</source>
        <translation>在 S1 读取 x：右键点击 S1，选择“向它发送命令”，输入 get x，按 {key:Return}。</translation>
    </message>
    <message>
        <source>S1 answered with 1, although x was 2 already. With the heartbeat, it would have noticed that no majority follows it, and given no answer.</source>
        <translation>S1 回复了 1，而 x 早已是 2。如果先发一轮心跳，S1 就会发现多数派已不再跟随自己，也就不会回复。</translation>
    </message>
    <message>
        <source>Isolate S1: right-click it and choose “Isolate”. Watch its ring.</source>
        <translation>隔离 S1：右键点击它，选择“隔离”。观察它的圆环。</translation>
    </message>
    <message>
        <source>Snapshots</source>
        <translation>快照</translation>
    </message>
    <message>
        <source>Let S1 take a snapshot: right-click S1 and choose “Take a snapshot”.</source>
        <translation>让 S1 生成快照：右键点击 S1，选择“生成快照”。</translation>
    </message>
    <message>
        <source>Disable “Snapshots hold applied entries” in the panel “Break a rule”.</source>
        <translation>在“打破规则”面板中关闭“快照只包含已应用的条目”。</translation>
    </message>
    <message>
        <source>S1 is cut off, and only S1 has stored “pay 5”. This entry is not committed, and the next leader may replace it.</source>
        <translation>S1 已被隔离，只有它存储了“pay 5”。这个条目没有提交，可能被下一任领导者覆盖。</translation>
    </message>
    <message>
        <source>Let S1 take a snapshot now: right-click S1 and choose “Take a snapshot”.</source>
        <translation>现在让 S1 生成快照：右键点击 S1，选择“生成快照”。</translation>
    </message>
    <message>
        <source>Change the members</source>
        <translation>成员变更</translation>
    </message>
    <message>
        <source>S1, S2 and S3 are the cluster, so two servers are a majority. Now a fourth server joins, while clients go on.</source>
        <translation>S1、S2 和 S3 组成集群，所以两台服务器就是多数派。现在第四台服务器要加入，客户端照常工作。</translation>
    </message>
    <message>
        <source>The next entry names only the new voters. Now S4 votes too, and three of four servers are a majority.</source>
        <translation>下一个条目只列出新的投票者。现在 S4 也投票了，四台服务器中的三台是多数派。</translation>
    </message>
    <message>
        <source>Remove S4 again: right-click it and choose “Remove S4 from the cluster”.</source>
        <translation>再把 S4 移除：右键点击它，选择“把 S4 移出集群”。</translation>
    </message>
    <message>
        <source>Disable “Joint consensus needs two majorities” in the panel “Break a rule”.</source>
        <translation>在“打破规则”面板中关闭“联合共识需要两个多数派”。</translation>
    </message>
    <message>
        <source>S1 leads with the votes of two of three servers. But on the other side, S3 has committed entries with three of five, and S1 does not have them. The two majorities have no server in common, so neither knows of the other. The guarantee Leader Completeness is violated.

With joint consensus, S3 would also have needed one of S1 and S2.</source>
        <translation>S1 靠三台中两台的选票当选。而在另一侧，S3 已靠五台中的三台提交了条目，S1 却没有这些条目。两个多数派没有交集，所以互不知情。这违反了“领导者完整性”。

在联合共识下，S3 还需要 S1 或 S2 的支持。</translation>
    </message>
    <message>
        <source>etcd: the leader dies under load</source>
        <translation>etcd：领导者在负载下崩溃</translation>
    </message>
    <message>
        <source>These are three real etcd members on your computer. All their Raft messages pass through Flotilla. The first three log entries are etcd&apos;s own: they name the members.

Next, they elect a leader, and two clients begin to write.</source>
        <translation>这是你电脑上的三个真实 etcd 成员。它们所有的 Raft 消息都经过 Flotilla。前三个日志条目是 etcd 自己的，用来列出成员。

接下来它们会选出领导者，两个客户端开始写入。</translation>
    </message>
    <message>
        <source>The write “balance 100” was acknowledged, and more writes are on their way. Flotilla has stopped all three processes while you read.</source>
        <translation>写入“balance 100”已得到确认，还有更多写入正在途中。在你阅读时，Flotilla 暂停了全部三个进程。</translation>
    </message>
    <message>
        <source>Kill the leader: click it.</source>
        <translation>终止领导者：点击它。</translation>
    </message>
    <message>
        <source>No write could be committed until an election timer expired. With etcd&apos;s defaults, that takes one to two seconds. The clients cannot know whether their writes in flight were committed.

Right-click the new leader and choose “Why?” to see why the old one was lost.</source>
        <translation>在选举计时器到期之前，任何写入都无法提交。按 etcd 的默认设置，这需要一到两秒。客户端无法知道途中的写入是否已提交。

右键点击新的领导者，选择“为什么？”，查看为什么失去了原来的领导者。</translation>
    </message>
    <message>
        <source>Restart the killed member: click it.</source>
        <translation>重启被终止的成员：点击它。</translation>
    </message>
    <message>
        <source>The member has read its log from its disk and got the missing entries from the leader.

A client of etcd needs the addresses of all members, and must be ready to repeat a write.</source>
        <translation>该成员从磁盘读取了日志，并从领导者那里得到了缺少的条目。

etcd 的客户端需要所有成员的地址，并且必须能够重试写入。</translation>
    </message>
    <message>
        <source>etcd: a slow disk or link</source>
        <translation>etcd：慢磁盘与慢链路</translation>
    </message>
    <message>
        <source>An etcd leader writes its log and sends heartbeats in the same loop. While its disk stalls, it sends nothing. Here, pausing the process takes the place of such a disk.

Next, S1 becomes the leader and stalls for 0.3 s.</source>
        <translation>etcd 的领导者在同一个循环中写日志和发送心跳。磁盘卡住时，它什么也发不出去。这里用暂停进程来代替这样的磁盘。

接下来 S1 成为领导者，并卡住 0.3 秒。</translation>
    </message>
    <message>
        <source>The followers missed a few heartbeats. They wait for at least the election timeout of 1 s, so a short stall only delays writes.</source>
        <translation>跟随者错过了几次心跳。它们至少会等待 1 秒的选举超时，所以短暂的卡顿只会推迟写入。</translation>
    </message>
    <message>
        <source>Let it stall for longer: right-click S1 and choose “Pause”.</source>
        <translation>让它卡得更久：右键点击 S1，选择“暂停”。</translation>
    </message>
    <message>
        <source>The followers cannot tell a slow leader from a crashed one. They have elected another leader. S1 learns that when it continues.

Next, S1 continues and leads again. Then its messages suddenly take 3 s.</source>
        <translation>跟随者无法区分缓慢的领导者和崩溃的领导者。它们选出了另一个领导者。S1 继续运行后才会得知。

接下来 S1 继续运行并再次成为领导者，然后它的消息突然需要 3 秒才能到达。</translation>
    </message>
    <message>
        <source>A slow link has the same effect, although no message was lost.

If a real cluster often changes its leader, compare the election timeout with the slowest disk writes and round trips.</source>
        <translation>缓慢的链路有同样的后果，尽管没有消息丢失。

如果真实集群经常更换领导者，请把选举超时与最慢的磁盘写入和往返时间作比较。</translation>
    </message>
    <message>
        <source>etcd: a link cut one way</source>
        <translation>etcd：链路单向断开</translation>
    </message>
    <message>
        <source>A wrong firewall rule can cut a link in one direction only. This cluster runs without pre-vote, as etcd 3.4 does by default.

Next, S1 becomes the leader, and its messages to S3 are dropped.</source>
        <translation>一条配错的防火墙规则可能只断开链路的一个方向。这个集群没有启用预投票，与 etcd 3.4 的默认设置相同。

接下来 S1 成为领导者，它发给 S3 的消息会被丢弃。</translation>
    </message>
    <message>
        <source>S3 gets no heartbeats and starts one election after another, each in a higher term. S1 and S2 ignore its RequestVote, because they know of a live leader.</source>
        <translation>S3 收不到心跳，不断发起选举，任期一次比一次高。S1 和 S2 知道领导者仍在工作，所以忽略它的 RequestVote。</translation>
    </message>
    <message>
        <source>Heal the link: click “Heal all links”.</source>
        <translation>恢复链路：点击“修复所有链路”。</translation>
    </message>
    <message>
        <source>S3 answered the first heartbeat with its higher term, so S1 had to step down. The repair has caused an outage.

Next, all members restart with pre-vote, and the same link is cut again.</source>
        <translation>S3 用更高的任期回复了第一次心跳，所以 S1 必须退位。修复反而造成了中断。

接下来所有成员启用预投票并重启，同一条链路再次断开。</translation>
    </message>
    <message>
        <source>Now S3 only asks whether it could win an election. Its term stays the same.</source>
        <translation>现在 S3 只是询问自己能否赢得选举。它的任期保持不变。</translation>
    </message>
    <message>
        <source>S3 follows again, and no election was needed. Pre-vote is the default since etcd 3.5. In etcd 3.4, start the members with --pre-vote.</source>
        <translation>S3 重新成为跟随者，不需要选举。从 etcd 3.5 起默认启用预投票。在 etcd 3.4 中，请用 --pre-vote 启动成员。</translation>
    </message>
    <message>
        <source>etcd: timers and the round trip</source>
        <translation>etcd：计时器与往返时间</translation>
    </message>
    <message>
        <source>These members run with --heartbeat-interval=40 and --election-timeout=200. That fits their round trip of 10 ms.

Next, they elect a leader. Then they move far apart: a round trip takes 500 ms.</source>
        <translation>这些成员以 --heartbeat-interval=40 和 --election-timeout=200 运行。这适合它们 10 毫秒的往返时间。

接下来它们选出领导者，然后彼此相距很远：一次往返需要 500 毫秒。</translation>
    </message>
    <message>
        <source>The terms rise, and there is no leader. A candidate waits 200 to 400 ms for its votes, but they take 500 ms.

Choose a heartbeat interval of about one round trip, and an election timeout of ten. Next, all members restart with 500 and 5000.</source>
        <translation>任期不断升高，却没有领导者。候选者只等待选票 200 到 400 毫秒，而选票需要 500 毫秒。

心跳间隔应约为一次往返时间，选举超时应为十次。接下来所有成员以 500 和 5000 重启。</translation>
    </message>
    <message>
        <source>Now the votes arrive in time, and the leader stays. Long timers have a cost, though.</source>
        <translation>现在选票能及时到达，领导者保持不变。不过，较长的计时器也有代价。</translation>
    </message>
    <message>
        <source>Kill the leader, and watch the clock: click it.</source>
        <translation>终止领导者并观察时钟：点击它。</translation>
    </message>
    <message>
        <source>The cluster took no writes for about five seconds or more. The election timeout is also the shortest outage after a crash.

Measure the round trip, add the time of a slow disk write, and give all members the same timers.</source>
        <translation>集群有大约五秒或更久无法接受写入。选举超时也就是崩溃后最短的中断时间。

请测量往返时间，加上一次缓慢磁盘写入的时间，并给所有成员设置相同的计时器。</translation>
    </message>
    <message>
        <source>Find the bug in a recorded Raft</source>
        <translation>从记录中找出 Raft 的 bug</translation>
    </message>
    <message>
        <source>S1 grants the vote, although its own log is more up to date. This breaks rule 2 of RequestVote (§5.4).

Flotilla names the rule and the line of the source: raft.go:239. Right-click the hollow diamond and choose “Why?” to see what led to it.</source>
        <translation>S1 投出了选票，尽管它自己的日志更新。这违反了 RequestVote 的规则 2（§5.4）。

Flotilla 指出了规则和源代码行：raft.go:239。右键点击空心菱形，选择“为什么？”，查看起因。</translation>
    </message>
    <message>
        <source>The crashed server is hollow. It has lost its memory, and with it its values. Its disk still has its term, its vote and its log.

The other servers do not know about the crash. They just receive no heartbeats, so their election timers run down.</source>
        <translation>崩溃的服务器是空心的。它内存中的数据都没了，包括状态机的值；任期、选票和日志还在磁盘上。

其他服务器并不知道它崩溃了，只是收不到心跳，选举计时器便一直走下去。</translation>
    </message>
    <message>
        <source>The server has read its state from disk and follows the new leader, which has sent it the missing entries. It has applied its log again, so its values are back.

A cluster of five servers works as long as any three are up. Try it: crash other servers and watch.</source>
        <translation>这台服务器从磁盘恢复了状态，开始跟随新领导者，并补齐了缺少的条目。它重新应用日志，值也就恢复了。

五台中只要有任意三台在运行，集群就能工作。试着让别的服务器崩溃，看看会怎样。</translation>
    </message>
    <message>
        <source>A server rejects the message if its entry 10 is missing or different. The reply says what the server has instead. Only d can accept the message: its log matches up to entry 10.</source>
        <translation>条目 10 缺失或不同的服务器会拒绝这条消息，并在回复中说明自己的日志情况。只有 d 能接受：它的日志到条目 10 为止都匹配。</translation>
    </message>
    <message>
        <source>S5 is the leader and will overwrite the logs of the other servers. Two confirmed commands of C1 will be lost. The guarantee Leader Completeness is violated.

The panel “Break a rule” has more rules. Disable each of them and find out what it protects.</source>
        <translation>S5 当选，将覆盖其他服务器的日志，C1 两条已确认的命令都会丢失。这违反了“领导者完整性”。

“打破规则”面板中还有更多规则。逐条关闭，看看它们各自保护什么。</translation>
    </message>
    <message>
        <source>Isolate S3 again: right-click it and choose “Isolate”.</source>
        <translation>再次隔离 S3：右键点击它，选择“隔离”。</translation>
    </message>
    <message>
        <source>Every command adds an entry to the logs of S1 and S2. But only the values beside the logs count: apples=3 matters to nobody, since apples=4 has replaced it.

S1 can keep the values and delete the entries.</source>
        <translation>每条命令都会给 S1 和 S2 的日志增加一个条目。但真正有用的只是日志旁边的值：apples=3 已被 apples=4 取代，没有人再关心它。

S1 可以只保留值，删掉条目。</translation>
    </message>
    <message>
        <source>The beginning of the log of S1 is folded: a snapshot has taken its place. The values of S1 are the same as before.

A restarted server begins with its snapshot, so it is ready sooner.</source>
        <translation>S1 的日志开头折叠起来，由快照取代。S1 的值没有变化。

服务器重启时从快照开始恢复，所以启动更快。</translation>
    </message>
    <message>
        <source>etcd: adding a member loses the quorum</source>
        <translation>etcd：添加成员后失去多数派</translation>
    </message>
    <message>
        <source>Three real etcd members need two votes, so one of them may fail.

Next, a fourth member is added, as with “etcdctl member add”. A firewall keeps it from reaching the others. etcd takes the change once its members have been connected for 5 s.</source>
        <translation>三个真实的 etcd 成员需要两票，因此可以有一个发生故障。

接下来添加第四个成员，如同“etcdctl member add”。防火墙使它无法连上其他成员。各成员连接满 5 秒后，etcd 才接受这个变更。</translation>
    </message>
    <message>
        <source>S4 has never reached the cluster, but it counts: a majority is now three of four. All three old members are needed.</source>
        <translation>S4 从未连上集群，但它被计算在内：现在多数是四个中的三个。原来的三个成员缺一不可。</translation>
    </message>
    <message>
        <source>Kill S3: click it.</source>
        <translation>终止 S3：点击它。</translation>
    </message>
    <message>
        <source>Two of four are no majority, so the leader has stepped down and nothing can be written. “etcdctl member remove” cannot help, because it needs a majority too.</source>
        <translation>四个中的两个不是多数，因此领导者已退位，无法写入任何内容。“etcdctl member remove”也无济于事，因为它同样需要多数。</translation>
    </message>
    <message>
        <source>Restart S3: click it.</source>
        <translation>重启 S3：点击它。</translation>
    </message>
    <message>
        <source>There is a leader again.

Next, S4 is removed. Then the same mistake is made with “etcdctl member add --learner”, and S3 is killed again.</source>
        <translation>又有领导者了。

接下来移除 S4。然后用“etcdctl member add --learner”犯同样的错误，并再次终止 S3。</translation>
    </message>
    <message>
        <source>A learner has no vote, so two of three are still a majority, and the cluster has a leader.

Add a member as a learner, and promote it when it has caught up. To replace a dead member, remove it first.</source>
        <translation>学习者没有投票权，因此三个中的两个仍是多数，集群有领导者。

请把新成员添加为学习者，等它追上后再提升。要替换已损坏的成员，请先移除它。</translation>
    </message>
    <message>
        <source>etcd: a member returns without its data</source>
        <translation>etcd：成员丢失数据后重启</translation>
    </message>
    <message>
        <source>Raft relies on each member to remember its votes and its entries.

Next, three real etcd members store a write. Then S3 is killed, and its data folder is deleted, as when a pod loses its volume.</source>
        <translation>Raft 依赖每个成员记住自己的投票和条目。

接下来，三个真实的 etcd 成员存储一次写入。然后 S3 被终止，它的数据目录被删除，就像 pod 丢失了存储卷。</translation>
    </message>
    <message>
        <source>The leader still counts the entries that S3 has acknowledged. S3 has forgotten them, and also whom it voted for.</source>
        <translation>领导者仍然计入 S3 确认过的条目。S3 已经忘了这些条目，也忘了自己投票给了谁。</translation>
    </message>
    <message>
        <source>Restart S3 with its old options: click it.</source>
        <translation>用原来的选项重启 S3：点击它。</translation>
    </message>
    <message>
        <source>S3 has ended at once: “member has already been bootstrapped”. The panel “etcd log” has the line. With --initial-cluster-state=existing it would panic instead: “tocommit is out of range”.

Both protect the cluster: a member without its memory could vote twice in one term.

Next, S3 is removed and added again with a new id, as with “etcdctl member remove” and “member add”.</source>
        <translation>S3 立即退出了：“member has already been bootstrapped”。“etcd 日志”面板中有这一行。如果使用 --initial-cluster-state=existing，它会 panic：“tocommit is out of range”。

两者都在保护集群：失去记忆的成员可能在一个任期内投两次票。

接下来移除 S3，再以新的 id 重新添加，如同“etcdctl member remove”和“member add”。</translation>
    </message>
    <message>
        <source>The new S3 has got the log from the leader, and C1 has read the balance 100 from it.

Never restart a member whose data is lost. Remove it, add it again, and start it with an empty folder and --initial-cluster-state=existing.</source>
        <translation>新的 S3 已从领导者获得日志，C1 从它那里读到了余额 100。

不要重启数据已丢失的成员。请移除它、重新添加，再用空目录和 --initial-cluster-state=existing 启动它。</translation>
    </message>
    <message>
        <source>Another server takes over</source>
        <translation>另一台服务器接任</translation>
    </message>
    <message>
        <source>This reply is the first to arrive. What does S3 do then?</source>
        <translation>这个回复最先到达。S3 接下来做什么？</translation>
    </message>
    <message>
        <source>It waits for the third vote</source>
        <translation>等待第三张选票</translation>
    </message>
    <message>
        <source>It becomes the leader</source>
        <translation>成为领导者</translation>
    </message>
    <message>
        <source>A candidate does not need all votes. So a cluster can elect a leader while some servers are down.</source>
        <translation>候选者不需要全部选票。所以即使有些服务器宕机，集群也能选出领导者。</translation>
    </message>
    <message>
        <source>S1 has started term 2, which has its own colour. S3 is still the leader of term 1.</source>
        <translation>S1 开始了任期 2，它有自己的颜色。S3 仍是任期 1 的领导者。</translation>
    </message>
    <message>
        <source>What does S3 do when S1 asks for its vote?</source>
        <translation>S1 向它请求选票时，S3 会做什么？</translation>
    </message>
    <message>
        <source>It becomes a follower</source>
        <translation>成为跟随者</translation>
    </message>
    <message>
        <source>It stays leader and rejects the request</source>
        <translation>继续担任领导者，并拒绝请求</translation>
    </message>
    <message>
        <source>It leads until S1 has won</source>
        <translation>担任领导者，直到 S1 获胜</translation>
    </message>
    <message>
        <source>A server that receives a message with a higher term becomes a follower. This rule applies to all servers, also to a leader.

An election ensures that each term has at most one leader. The next lesson shows how a leader stays leader.</source>
        <translation>服务器一看到更高的任期，就变成跟随者，领导者也不例外。

选举保证每个任期最多有一个领导者。下一课讲领导者如何维持地位。</translation>
    </message>
    <message>
        <source>No client sends a command now. What will the rings do?</source>
        <translation>现在没有客户端发送命令。圆环会怎样？</translation>
    </message>
    <message>
        <source>Run down until an election starts</source>
        <translation>一直减少，直到发起选举</translation>
    </message>
    <message>
        <source>Fill up again and again</source>
        <translation>一次又一次地重新充满</translation>
    </message>
    <message>
        <source>Stop, since there is a leader</source>
        <translation>停止不动，因为已有领导者</translation>
    </message>
    <message>
        <source>A follower&apos;s timer always runs. The leader has to keep restarting it, even when there is nothing to store.</source>
        <translation>跟随者的计时器一直在走。即使没有新条目，领导者也必须不断重置它。</translation>
    </message>
    <message>
        <source>A paused server does not notice its pause. Only a message can tell it that its term is over.</source>
        <translation>暂停的服务器察觉不到自己暂停过。只有收到消息，它才知道自己的任期已经结束。</translation>
    </message>
    <message>
        <source>When may the leader reply “done”?</source>
        <translation>领导者何时可以回复“完成”？</translation>
    </message>
    <message>
        <source>When it has stored the command</source>
        <translation>它自己存储了命令之后</translation>
    </message>
    <message>
        <source>When three servers have stored it</source>
        <translation>三台服务器存储了命令之后</translation>
    </message>
    <message>
        <source>When all five have stored it</source>
        <translation>五台全部存储了命令之后</translation>
    </message>
    <message>
        <source>One copy can be lost with its server. To wait for all five would let one crash stop the cluster.</source>
        <translation>只有一份副本，服务器一坏就丢了。而如果等齐五台，坏一台就会让整个集群停摆。</translation>
    </message>
    <message>
        <source>How many servers will have applied x=3 when C1 gets its reply?</source>
        <translation>C1 收到回复时，有几台服务器已应用 x=3？</translation>
    </message>
    <message>
        <source>One</source>
        <translation>一台</translation>
    </message>
    <message>
        <source>Three</source>
        <translation>三台</translation>
    </message>
    <message>
        <source>Five</source>
        <translation>五台</translation>
    </message>
    <message>
        <source>To store an entry is not to apply it. A server applies an entry only when it knows that it is committed.</source>
        <translation>存储条目不等于应用条目。服务器只有知道条目已提交，才会应用它。</translation>
    </message>
    <message>
        <source>This cluster has five servers and a leader. Two commands are committed: x=1 and x=2. They must not be lost if the leader crashes.</source>
        <translation>这个集群有五台服务器和一个领导者。两条命令已提交：x=1 和 x=2。即使领导者崩溃，它们也不能丢失。</translation>
    </message>
    <message>
        <source>Suppose that one of them lacked x=2. Could it become the leader?</source>
        <translation>假设其中一台缺少 x=2。它能成为领导者吗？</translation>
    </message>
    <message>
        <source>No, it would get too few votes</source>
        <translation>不能，它得不到足够的选票</translation>
    </message>
    <message>
        <source>Yes, and it would fetch x=2 afterwards</source>
        <translation>能，之后它会取回 x=2</translation>
    </message>
    <message>
        <source>Yes, and x=2 would be lost</source>
        <translation>能，而且 x=2 会丢失</translation>
    </message>
    <message>
        <source>Entries go only from the leader to its followers. So a leader must have all committed entries from the start (§5.4.1).</source>
        <translation>条目只从领导者流向跟随者。所以领导者从一开始就必须拥有全部已提交的条目（§5.4.1）。</translation>
    </message>
    <message>
        <source>One server is still down. Will x=3 be committed?</source>
        <translation>仍有一台服务器宕机。x=3 会被提交吗？</translation>
    </message>
    <message>
        <source>The leader needs three copies of five, and four servers are up.</source>
        <translation>领导者需要五份副本中的三份，而有四台服务器在运行。</translation>
    </message>
    <message>
        <source>Four servers have no leader yet. If one election timer expires before the others, that server usually wins. But timers can also expire at the same time.</source>
        <translation>四台服务器还没有领导者。如果一个选举计时器先于其他到期，那台服务器通常会赢。但计时器也可能同时到期。</translation>
    </message>
    <message>
        <source>Which candidate wins term 1?</source>
        <translation>哪个候选者赢得任期 1？</translation>
    </message>
    <message>
        <source>The one whose requests arrive first</source>
        <translation>请求最先到达的那个</translation>
    </message>
    <message>
        <source>S1, which has the lowest number</source>
        <translation>编号最小的 S1</translation>
    </message>
    <message>
        <source>None of them</source>
        <translation>都不会</translation>
    </message>
    <message>
        <source>A server has one vote per term, and a candidate gives it to itself (§5.2).</source>
        <translation>每台服务器每个任期只有一票，而候选者把它投给了自己（§5.2）。</translation>
    </message>
    <message>
        <source>What will happen in the next half second?</source>
        <translation>接下来的半秒内会发生什么？</translation>
    </message>
    <message>
        <source>S2 stays the only leader</source>
        <translation>S2 仍是唯一的领导者</translation>
    </message>
    <message>
        <source>There will be two leaders</source>
        <translation>会有两个领导者</translation>
    </message>
    <message>
        <source>S2 steps down, and another server leads</source>
        <translation>S2 退位，由另一台服务器领导</translation>
    </message>
    <message>
        <source>The three servers received no heartbeats and elected a new leader. Now there are two leaders. Look at their terms: they are different.</source>
        <translation>那三台服务器收不到心跳，选出了新的领导者。现在有两个领导者。看它们的任期：并不相同。</translation>
    </message>
    <message>
        <source>C1 sends x=2 to S2 next. What does S2 do with it?</source>
        <translation>接下来 C1 向 S2 发送 x=2。S2 会怎样处理？</translation>
    </message>
    <message>
        <source>It only stores the command</source>
        <translation>只是存储这条命令</translation>
    </message>
    <message>
        <source>It rejects the command</source>
        <translation>拒绝这条命令</translation>
    </message>
    <message>
        <source>It commits the command</source>
        <translation>提交这条命令</translation>
    </message>
    <message>
        <source>S2 does not know of the partition. The majority rule makes an old leader harmless (§5.3).</source>
        <translation>S2 并不知道发生了分区。有多数派规则在，旧领导者不会造成危害（§5.3）。</translation>
    </message>
    <message>
        <source>The network will be healed. Click a server that will lose an entry then.</source>
        <translation>网络即将恢复。点击一台届时会失去条目的服务器。</translation>
    </message>
    <message>
        <source>Entry 3 of term 1 conflicts with the log of the new leader, and the leader&apos;s log counts (§5.3).</source>
        <translation>任期 1 的条目 3 与新领导者的日志冲突，而以领导者的日志为准（§5.3）。</translation>
    </message>
    <message>
        <source>Click the follower that will accept this message.</source>
        <translation>点击会接受这条消息的跟随者。</translation>
    </message>
    <message>
        <source>The index is not enough: f has an entry 10 too, but of term 3 (§5.3).</source>
        <translation>只看索引还不够：f 也有条目 10，但它属于任期 3（§5.3）。</translation>
    </message>
    <message>
        <source>Will this repair delete the entries 11 and 12 of d?</source>
        <translation>这次修复会删除 d 的条目 11 和 12 吗？</translation>
    </message>
    <message>
        <source>A follower deletes entries only if one of them conflicts with an entry that it receives (Figure 2).</source>
        <translation>只有当某个条目与收到的条目冲突时，跟随者才会删除条目（图 2）。</translation>
    </message>
    <message>
        <source>Next, S1 leads again and copies “two” to S3, a third server. Will S1 commit it?</source>
        <translation>接下来 S1 再次成为领导者，把“two”复制到第三台服务器 S3。S1 会提交它吗？</translation>
    </message>
    <message>
        <source>Now S1 crashes and S5 returns. Can S5 be elected without “two”?</source>
        <translation>现在 S1 崩溃，S5 重启。没有“two”的 S5 能当选吗？</translation>
    </message>
    <message>
        <source>Voters compare the terms of the last entries. They do not know how many copies an entry has (§5.4.1).</source>
        <translation>投票者比较的是最后一个条目的任期。它们并不知道一个条目有多少副本（§5.4.1）。</translation>
    </message>
    <message>
        <source>The command is committed. The hollow shape with the tick is the reply of the leader to C1.</source>
        <translation>命令已提交。带勾的空心图形是领导者给 C1 的回复。</translation>
    </message>
    <message>
        <source>What happens if this reply is lost?</source>
        <translation>如果这个回复丢失会怎样？</translation>
    </message>
    <message>
        <source>The leader notices it and replies again</source>
        <translation>领导者察觉后再次回复</translation>
    </message>
    <message>
        <source>C1 sends the command again</source>
        <translation>C1 再次发送命令</translation>
    </message>
    <message>
        <source>The command is taken back</source>
        <translation>命令被撤销</translation>
    </message>
    <message>
        <source>Only the client can notice that a reply is missing. A committed command is never taken back.</source>
        <translation>只有客户端能察觉回复没有到来。已提交的命令永远不会被撤销。</translation>
    </message>
    <message>
        <source>The leader may crash in the meantime. But the serial numbers are stored in the log with the commands. So the next leader has them too.</source>
        <translation>领导者可能在此期间崩溃。但序列号和命令一起存在日志里。所以下一个领导者也有它们。</translation>
    </message>
    <message>
        <source>Next, all five become candidates at once. How many leaders will term 1 have?</source>
        <translation>接下来五台同时成为候选者。任期 1 会有几个领导者？</translation>
    </message>
    <message>
        <source>None</source>
        <translation>一个也没有</translation>
    </message>
    <message>
        <source>Exactly one</source>
        <translation>恰好一个</translation>
    </message>
    <message>
        <source>More than one</source>
        <translation>不止一个</translation>
    </message>
    <message>
        <source>Two majorities still share a server, but now that server votes for both candidates.</source>
        <translation>两个多数派仍有共同的服务器，但现在这台服务器给两个候选者都投票。</translation>
    </message>
    <message>
        <source>Next, this reply is lost. How often will “pay 5” be applied?</source>
        <translation>接下来这个回复会丢失。“pay 5”会被应用几次？</translation>
    </message>
    <message>
        <source>Never</source>
        <translation>一次也不会</translation>
    </message>
    <message>
        <source>Once</source>
        <translation>一次</translation>
    </message>
    <message>
        <source>Twice</source>
        <translation>两次</translation>
    </message>
    <message>
        <source>Without its serial number, a repeated command looks like a new one (§8).</source>
        <translation>没有序列号，重发的命令看起来就像一条新命令（§8）。</translation>
    </message>
    <message>
        <source>If S5 is elected, what happens to x=1 and x=2?</source>
        <translation>如果 S5 当选，x=1 和 x=2 会怎样？</translation>
    </message>
    <message>
        <source>S5 gets them from its voters</source>
        <translation>S5 从投票者那里得到它们</translation>
    </message>
    <message>
        <source>They are lost</source>
        <translation>它们会丢失</translation>
    </message>
    <message>
        <source>They stay, because they are committed</source>
        <translation>它们会保留，因为已经提交</translation>
    </message>
    <message>
        <source>A leader never takes entries from others. Only the election protects committed entries (§5.4.1).</source>
        <translation>领导者从不向别的服务器索取条目。已提交的条目只靠选举规则来保护（§5.4.1）。</translation>
    </message>
    <message>
        <source>S3 receives no heartbeats. So it starts one election after another, and each one raises its term. It can&apos;t win, since nobody receives its messages.

S1 and S2 do not notice any of this.</source>
        <translation>S3 收不到心跳，于是反复发起选举，任期越来越高。但没有服务器收到它的消息，所以它无法当选。

S1 和 S2 对此毫无察觉。</translation>
    </message>
    <message>
        <source>What happens when the links of S3 work again?</source>
        <translation>当 S3 的链路恢复时会发生什么？</translation>
    </message>
    <message>
        <source>S3 follows S1, and nothing else changes</source>
        <translation>S3 跟随 S1，其他都不变</translation>
    </message>
    <message>
        <source>S1 steps down</source>
        <translation>S1 退位</translation>
    </message>
    <message>
        <source>S3 leads, since its term is the highest</source>
        <translation>S3 成为领导者，因为它的任期最高</translation>
    </message>
    <message>
        <source>The term of S3 is enough to depose S1. To win, S3 would need the entry that it has missed.</source>
        <translation>S3 的任期足以让 S1 退位。但要获胜，S3 还需要它错过的那个条目。</translation>
    </message>
    <message>
        <source>Will the leader have to step down when S3 returns this time?</source>
        <translation>这次 S3 重新连入时，领导者必须退位吗？</translation>
    </message>
    <message>
        <source>S3 has no higher term to bring back.</source>
        <translation>S3 的任期没有变高，不会干扰领导者。</translation>
    </message>
    <message>
        <source>S1 is the leader, and you want to restart it for an update.</source>
        <translation>S1 是领导者，你想重启它来升级。</translation>
    </message>
    <message>
        <source>What happens if you just stop it?</source>
        <translation>如果直接停掉它，会怎样？</translation>
    </message>
    <message>
        <source>Another server takes over at once</source>
        <translation>另一台服务器立刻接管</translation>
    </message>
    <message>
        <source>Nobody leads for a while</source>
        <translation>一段时间内没有领导者</translation>
    </message>
    <message>
        <source>Nobody leads until S1 is back</source>
        <translation>S1 回来之前都没有领导者</translation>
    </message>
    <message>
        <source>The others notice a stopped leader only by its missing heartbeats.</source>
        <translation>其他服务器只能通过心跳的缺失来察觉领导者已停止。</translation>
    </message>
    <message>
        <source>S1 was elected without waiting for any timer. The old leader can be restarted now, while clients go on.

Such an election is safe, because S1 still needed three of five votes. Each vote counts once, even if the network delivers it twice.</source>
        <translation>S1 不必等任何计时器就当选了。现在可以重启原来的领导者，客户端照常工作。

这样的选举是安全的，因为 S1 仍然需要五票中的三票。每张选票只计一次，即使网络把它送达两次。</translation>
    </message>
    <message>
        <source>S2 leads a later term. Will S1 still commit the command?</source>
        <translation>S2 是更高任期的领导者。S1 还会提交这条命令吗？</translation>
    </message>
    <message>
        <source>A properly elected leader has a voter in every majority, and that voter rejects the old leader. S2 has none on this side.</source>
        <translation>正常当选的领导者在每个多数派中都有一个投票者，它会拒绝旧领导者。S2 在这一侧没有投票者。</translation>
    </message>
    <message>
        <source>S1 is the leader, and C1 has set x to 1. Now C2 wants to read x.

S1 has the value in memory, as the column “Values” shows.</source>
        <translation>S1 是领导者，C1 已把 x 设为 1。现在 C2 想读取 x。

S1 的内存里有这个值，见“值”一列。</translation>
    </message>
    <message>
        <source>Is it safe for S1 to answer from its memory at once?</source>
        <translation>S1 立刻用内存里的值回复，安全吗？</translation>
    </message>
    <message>
        <source>Yes, a leader has the newest value</source>
        <translation>安全，领导者有最新的值</translation>
    </message>
    <message>
        <source>No, S1 has to ask other servers first</source>
        <translation>不安全，S1 必须先询问其他服务器</translation>
    </message>
    <message>
        <source>A leader can be replaced without knowing it (§8).</source>
        <translation>领导者可能已被取代而不自知（§8）。</translation>
    </message>
    <message>
        <source>What does a client get if it reads x at S1 now?</source>
        <translation>如果客户端现在在 S1 读取 x，会得到什么？</translation>
    </message>
    <message>
        <source>The value 1</source>
        <translation>值 1</translation>
    </message>
    <message>
        <source>The value 2</source>
        <translation>值 2</translation>
    </message>
    <message>
        <source>No answer</source>
        <translation>没有回复</translation>
    </message>
    <message>
        <source>A read that sends no message cannot notice the cut links.</source>
        <translation>读请求不发任何消息，就发现不了链路已经断开。</translation>
    </message>
    <message>
        <source>What does S1 do when S3 returns?</source>
        <translation>S3 重新连入时，S1 会怎么做？</translation>
    </message>
    <message>
        <source>It sends its values instead</source>
        <translation>改为发送自己的值</translation>
    </message>
    <message>
        <source>It gets the entries from S2</source>
        <translation>从 S2 取回这些条目</translation>
    </message>
    <message>
        <source>It makes the entries again from its values</source>
        <translation>根据自己的值重新生成条目</translation>
    </message>
    <message>
        <source>The values do not tell which commands led to them, and S3 does not need to know (§7).</source>
        <translation>从值看不出是哪些命令产生了它们，而 S3 也不需要知道（§7）。</translation>
    </message>
    <message>
        <source>Which majority does a decision need during the change?</source>
        <translation>变更期间，一项决定需要哪个多数派？</translation>
    </message>
    <message>
        <source>Two of the three old voters</source>
        <translation>三个旧投票者中的两个</translation>
    </message>
    <message>
        <source>Three of the four new voters</source>
        <translation>四个新投票者中的三个</translation>
    </message>
    <message>
        <source>Both</source>
        <translation>两者都要</translation>
    </message>
    <message>
        <source>The servers do not switch at the same time. So neither the old nor the new voters may decide alone (§6).</source>
        <translation>各台服务器不会同时切换。所以旧投票者和新投票者都不能单独做决定（§6）。</translation>
    </message>
    <message>
        <source>The removal took two majorities again, because the servers learn of a change one after the other. Leave out the old majority and see.</source>
        <translation>移除时同样需要两个多数派，因为各台服务器得知变更有先有后。下面去掉旧的多数派试试。</translation>
    </message>
    <message>
        <source>Can S1 be elected on its side, with two votes?</source>
        <translation>S1 能在自己这一侧凭两张选票当选吗？</translation>
    </message>
    <message>
        <source>By the log of S1, the voters are still S1, S2 and S3. Two of them are a majority.</source>
        <translation>按 S1 的日志，投票者仍是 S1、S2 和 S3。其中两台就是多数派。</translation>
    </message>
    <message>
        <source>The leader is killed next. For how long will nothing be committed?</source>
        <translation>接下来领导者会被终止。多长时间内无法提交任何内容？</translation>
    </message>
    <message>
        <source>For about one round trip</source>
        <translation>大约一次往返的时间</translation>
    </message>
    <message>
        <source>For a second or more</source>
        <translation>一秒或更久</translation>
    </message>
    <message>
        <source>Until it is restarted</source>
        <translation>直到它被重启</translation>
    </message>
    <message>
        <source>etcd does not start an election when a connection closes. It waits for the election timeout.</source>
        <translation>连接关闭时，etcd 不会发起选举。它要等到选举超时。</translation>
    </message>
    <message>
        <source>C1 reads the balance next. What does it get?</source>
        <translation>接下来 C1 读取余额。它会得到什么？</translation>
    </message>
    <message>
        <source>Always 100</source>
        <translation>总是 100</translation>
    </message>
    <message>
        <source>100 or nothing, depending on who was elected</source>
        <translation>100 或者没有值，取决于谁当选</translation>
    </message>
    <message>
        <source>Only the writes without a reply are in doubt.</source>
        <translation>只有没收到回复的写入才是不确定的。</translation>
    </message>
    <message>
        <source>Will this stall cost S1 the leadership?</source>
        <translation>这次停顿会让 S1 失去领导权吗？</translation>
    </message>
    <message>
        <source>A follower starts an election only after 1 s or more without a heartbeat.</source>
        <translation>跟随者要在 1 s 或更久收不到心跳之后才发起选举。</translation>
    </message>
    <message>
        <source>No message will be lost. Will S1 stay the leader?</source>
        <translation>不会有消息丢失。S1 还会是领导者吗？</translation>
    </message>
    <message>
        <source>When the delay jumps, no heartbeat arrives for 3 s. That is longer than the election timeout.</source>
        <translation>延迟突增时，3 s 内没有心跳到达。这比选举超时更长。</translation>
    </message>
    <message>
        <source>What happens when the link is healed?</source>
        <translation>链路恢复时会发生什么？</translation>
    </message>
    <message>
        <source>S1 goes on ignoring S3</source>
        <translation>S1 继续忽略 S3</translation>
    </message>
    <message>
        <source>S1 ignores only the RequestVote of S3. A reply with a higher term always counts.</source>
        <translation>S1 只忽略 S3 的 RequestVote。任期更高的回复总是有效的。</translation>
    </message>
    <message>
        <source>Will S1 have to step down when the link is healed this time?</source>
        <translation>这次链路恢复时，S1 必须退位吗？</translation>
    </message>
    <message>
        <source>No message will be lost. Will there be a leader a few seconds later?</source>
        <translation>不会有消息丢失。几秒之后会有领导者吗？</translation>
    </message>
    <message>
        <source>Raft makes progress only if a round trip is much shorter than the election timeout (§5.6).</source>
        <translation>只有往返时间远小于选举超时，Raft 才能取得进展（§5.6）。</translation>
    </message>
    <message>
        <source>For how long will there be no leader after a crash now?</source>
        <translation>现在发生崩溃后，多长时间没有领导者？</translation>
    </message>
    <message>
        <source>About 0.5 s, one round trip</source>
        <translation>大约 0.5 s，即一次往返</translation>
    </message>
    <message>
        <source>About 1 s, two missed heartbeats</source>
        <translation>大约 1 s，即错过两次心跳</translation>
    </message>
    <message>
        <source>About 5 s or more</source>
        <translation>大约 5 s 或更久</translation>
    </message>
    <message>
        <source>Missed heartbeats are not counted. A follower waits for its whole election timeout.</source>
        <translation>错过的心跳不会被计数。跟随者要等完整个选举超时。</translation>
    </message>
    <message>
        <source>What is a majority while the new member has never connected?</source>
        <translation>新成员从未连接时，多数派是多少？</translation>
    </message>
    <message>
        <source>Two of three, as before</source>
        <translation>和之前一样，三个中的两个</translation>
    </message>
    <message>
        <source>Three of four</source>
        <translation>四个中的三个</translation>
    </message>
    <message>
        <source>The log says who votes. Whether a member runs plays no part.</source>
        <translation>谁有投票权由日志决定，与成员是否在运行无关。</translation>
    </message>
    <message>
        <source>Will the cluster have a leader without S3 this time?</source>
        <translation>这次没有 S3，集群还会有领导者吗？</translation>
    </message>
    <message>
        <source>Only voters count for the majority.</source>
        <translation>只有投票者才计入多数派。</translation>
    </message>
    <message>
        <source>What will S3 do when it is restarted?</source>
        <translation>S3 重启后会做什么？</translation>
    </message>
    <message>
        <source>Get the log from the leader</source>
        <translation>从领导者那里获取日志</translation>
    </message>
    <message>
        <source>End with an error</source>
        <translation>报错退出</translation>
    </message>
    <message>
        <source>Start a cluster of its own</source>
        <translation>自己建立一个集群</translation>
    </message>
    <message>
        <source>Raft repairs a log that lags behind. It has no rule for a server that has lost what it acknowledged.</source>
        <translation>Raft 能修复落后的日志。但对丢失了已确认内容的服务器，它没有任何规则。</translation>
    </message>
    <message>
        <source>A switch that half works</source>
        <translation>只坏了一半的交换机</translation>
    </message>
    <message>
        <source>On 2 November 2020, a switch at Cloudflare forwarded only some packets. One etcd member no longer reached the leader, but both still reached the third member.

Here S3 leads, and its link to S1 is about to fail.</source>
        <translation>2020 年 11 月 2 日，Cloudflare 的一台交换机只转发部分数据包。一个 etcd 成员连不上领导者，但两者仍都能连上第三个成员。

这里 S3 是领导者，它与 S1 之间的链路即将故障。</translation>
    </message>
    <message>
        <source>S3 and S2 are still a majority. Will S3 stay the leader?</source>
        <translation>S3 和 S2 仍是多数。S3 还会是领导者吗？</translation>
    </message>
    <message>
        <source>A majority does not protect a leader from a higher term. S2 passes that term on.</source>
        <translation>多数派并不能让领导者免受更高任期的影响。S2 会把这个任期传过去。</translation>
    </message>
    <message>
        <source>The link stays down. Click the server that will lead in the end.</source>
        <translation>链路保持断开。点击最终会成为领导者的服务器。</translation>
    </message>
    <message>
        <source>The elections end only when the heartbeats of the leader reach both other servers.</source>
        <translation>只有当领导者的心跳能到达另外两台服务器时，选举才会结束。</translation>
    </message>
    <message>
        <source>S3 leads again, and the same link has just failed.

The cure is pre-vote: a server raises its term only if a majority would vote for it.</source>
        <translation>S3 再次成为领导者，同一条链路刚刚又故障了。

解决办法是预投票：只有多数派愿意投票给它，服务器才提高自己的任期。</translation>
    </message>
    <message>
        <source>Click “Faults”, then “Timing”, and turn on “Pre-vote”.</source>
        <translation>点击“故障”，再点击“时间参数”，启用“预投票”。</translation>
    </message>
    <message>
        <source>Stuck because of pre-vote</source>
        <translation>预投票导致的僵局</translation>
    </message>
    <message>
        <source>After Cloudflare&apos;s outage, Heidi Howard and Ittai Abraham asked whether pre-vote is enough. This is their example.

Pre-vote is on. S5 is down, and the leader S4 reaches only S2.</source>
        <translation>Cloudflare 故障之后，Heidi Howard 和 Ittai Abraham 追问：预投票就够了吗？这是他们的例子。

预投票已启用。S5 已宕机，领导者 S4 只能连上 S2。</translation>
    </message>
    <message>
        <source>S1, S2 and S3 reach each other and are a majority. Will they elect a leader?</source>
        <translation>S1、S2 和 S3 彼此连通，构成多数。它们会选出领导者吗？</translation>
    </message>
    <message>
        <source>They need S2, and a server that gets heartbeats supports no other candidate.</source>
        <translation>它们需要 S2，而能收到心跳的服务器不会支持其他候选者。</translation>
    </message>
    <message>
        <source>S4 cannot commit x=1 with two of five servers. But its heartbeats keep S2 from supporting S1 or S3. Nothing is lost, and nothing will ever be committed.

The cure is check-quorum: a leader steps down if no majority answers it.</source>
        <translation>S4 无法凭五台中的两台提交 x=1。但它的心跳让 S2 不去支持 S1 或 S3。什么都没有丢失，但也永远不会有任何提交。

解决办法是多数派检查：没有多数派回复时，领导者就退位。</translation>
    </message>
    <message>
        <source>Click “Faults”, then “Timing”, and turn on “Check quorum”.</source>
        <translation>点击“故障”，再点击“时间参数”，启用“多数派检查”。</translation>
    </message>
    <message>
        <source>Redis-Raft: the missing no-op</source>
        <translation>Redis-Raft：缺失的 no-op</translation>
    </message>
    <message>
        <source>In March 2020, Jepsen tested a development version of Redis-Raft, and got old values from it. Its leaders did not append a no-op when they were elected. This cluster does the same.

C1 has just been told that x is 2. Next, S1 crashes, and C1 reads x from the new leader.</source>
        <translation>2020 年 3 月，Jepsen 测试了 Redis-Raft 的一个开发版本，从中读到了旧值。它的领导者当选时不追加 no-op。这个集群也是如此。

C1 刚刚得知 x 是 2。接下来 S1 崩溃，C1 从新的领导者读取 x。</translation>
    </message>
    <message>
        <source>Every log has x=2. What will C1 read?</source>
        <translation>每份日志里都有 x=2。C1 会读到什么？</translation>
    </message>
    <message>
        <source>A read is answered from the values, not from the log. Only S1 had applied x=2.</source>
        <translation>读取是根据值来回复的，而不是根据日志。只有 S1 应用了 x=2。</translation>
    </message>
    <message>
        <source>The new leader has entry 2, but it does not know that the entry is committed: see the bar in its row. It may count copies only of entries of its own term, and it has none.

The cure has two parts. First, a leader must not answer reads before it has committed such an entry.</source>
        <translation>新的领导者有条目 2，但不知道它已提交：看它那一行里的竖线。它只能为自己任期的条目计算副本数，而它一个也没有。

解决办法分两步。第一，领导者在提交这样的条目之前不得回复读请求。</translation>
    </message>
    <message>
        <source>Enable “No reads before the first commit” in the panel “Break a rule”.</source>
        <translation>在“打破规则”面板中启用“首次提交之前不读”。</translation>
    </message>
    <message>
        <source>C1 reads x again. Now it gets no wrong answer, but no answer at all: nobody writes, so the leader commits nothing.

The second part is the no-op. After you enable it, S1 returns and there is a new election.</source>
        <translation>C1 再次读取 x。现在它不会得到错误的回复，却根本得不到回复：没有人写入，所以领导者什么也不提交。

第二步是 no-op。你启用它之后，S1 会重新加入，并进行一次新的选举。</translation>
    </message>
    <message>
        <source>Enable “A new leader appends a no-op”.</source>
        <translation>启用“新领导者追加一个 no-op”。</translation>
    </message>
    <message>
        <source>NATS: acknowledged, but not on disk</source>
        <translation>NATS：已确认，却未落盘</translation>
    </message>
    <message>
        <source>In 2025, Jepsen tested NATS 2.12.1. By default, it acknowledged a write at once, and called fsync only every two minutes. This cluster does the same.

x=1 is committed. The hollow red line below it means that it is only in the operating system&apos;s cache.</source>
        <translation>2025 年，Jepsen 测试了 NATS 2.12.1。默认情况下，它立刻确认写入，却每两分钟才调用一次 fsync。这个集群也是如此。

x=1 已提交。它下面的空心红线表示它只在操作系统的缓存里。</translation>
    </message>
    <message>
        <source>Next, the processes of all three servers are killed. Will x=1 survive?</source>
        <translation>接下来三台服务器的进程都会被终止。x=1 能保住吗？</translation>
    </message>
    <message>
        <source>The cache belongs to the operating system, which keeps running.</source>
        <translation>缓存属于操作系统，而操作系统仍在运行。</translation>
    </message>
    <message>
        <source>So a test that only kills processes finds nothing. A power failure is different: it empties the cache.

Try the cure first: fsync before each reply. In NATS, that is sync_interval: always. When S2 has it, the power of S2 will fail.</source>
        <translation>所以只终止进程的测试什么也发现不了。断电则不同：它会清空缓存。

先试试解决办法：每次回复前都 fsync。在 NATS 中就是 sync_interval: always。S2 这样设置之后，它会断电。</translation>
    </message>
    <message>
        <source>Right-click S2, and turn off Disk &gt; Save to the cache only.</source>
        <translation>右键点击 S2，关闭“磁盘 &gt; 只写入缓存”。</translation>
    </message>
    <message>
        <source>S2 has lost power, and its log is whole: the full line means “on disk”. The price is an fsync for each write.

Next, S2 returns with the lazy setting. S3 is paused and cut off, and C1 writes x=2.</source>
        <translation>S2 断电了，但它的日志完好：实线表示“在磁盘上”。代价是每次写入都要 fsync。

接下来 S2 带着延迟刷盘的设置重新加入。S3 被暂停并隔离，C1 写入 x=2。</translation>
    </message>
    <message>
        <source>Two majorities share one server. That helps only if this server remembers the entry.</source>
        <translation>两个多数派有一台共同的服务器。只有这台服务器记得该条目，这一点才有用。</translation>
    </message>
    <message>
        <source>A disk that forgets</source>
        <translation>丢数据的磁盘</translation>
    </message>
    <message>
        <source>In 2023, the operators of an etcd cluster deleted the log file of a member that kept restarting. Then it stopped with a panic: “Was the raft log corrupted, truncated, or lost?”

Here the file of S2 is gone. S2 refuses to restart too. The cure is to rebuild it from the leader before it votes again.</source>
        <translation>2023 年，一个 etcd 集群的运维人员删除了一个不断重启的成员的日志文件。随后它因 panic 而停止：“Was the raft log corrupted, truncated, or lost?”

这里 S2 的文件没了。S2 同样拒绝重启。解决办法是在它再次投票之前，从领导者重建它。</translation>
    </message>
    <message>
        <source>Right-click S2, and choose “Rebuild from the leader”.</source>
        <translation>右键点击 S2，选择“从领导者重建”。</translation>
    </message>
    <message>
        <source>S2 has all entries again. To refuse may seem too strict, since a leader repairs logs anyway. Find out with the rule off.</source>
        <translation>S2 又有了全部条目。拒绝启动似乎过于严格，反正领导者会修复日志。关闭这条规则看看。</translation>
    </message>
    <message>
        <source>Disable “A damaged file is refused” in the panel “Break a rule”.</source>
        <translation>在“打破规则”面板中关闭“拒绝损坏的文件”。</translation>
    </message>
    <message>
        <source>S3 was down while S1 and S2 committed x=2. Then the file of S2 lost its last entry.

Next, S1 pauses. S2 starts with what is left, and S3 returns.</source>
        <translation>S1 和 S2 提交 x=2 时，S3 正宕机。随后 S2 的文件丢失了最后一个条目。

接下来 S1 暂停。S2 带着剩下的内容启动，S3 重新加入。</translation>
    </message>
    <message>
        <source>S1 still has x=2. What will happen?</source>
        <translation>S1 仍有 x=2。会发生什么？</translation>
    </message>
    <message>
        <source>Nobody is elected until S1 continues</source>
        <translation>S1 恢复之前没有服务器当选</translation>
    </message>
    <message>
        <source>A leader without x=2 is elected</source>
        <translation>选出一个没有 x=2 的领导者</translation>
    </message>
    <message>
        <source>The next leader gets x=2 from S1</source>
        <translation>下一个领导者从 S1 得到 x=2</translation>
    </message>
    <message>
        <source>S2 and S3 cannot tell that anything is missing. Their logs are equal, and they are a majority.</source>
        <translation>S2 和 S3 无从知道少了什么。它们的日志相同，而且构成多数。</translation>
    </message>
    <message>
        <source>A leader stuck in fsync</source>
        <translation>卡在 fsync 里的领导者</translation>
    </message>
    <message>
        <source>In 2017, an etcd cluster in the cloud held one election after another. Its fsync usually took less than 40 ms, but on one member it had jumped to 4 s.

Here a save takes 40 ms, and a small drum fills meanwhile. The followers have x=1, but their replies wait for the save.</source>
        <translation>2017 年，云上的一个 etcd 集群接连不断地选举。它的 fsync 通常不到 40 ms，但在一个成员上突然升到了 4 s。

这里一次持久化需要 40 ms，其间小圆桶逐渐装满。跟随者已有 x=1，但它们的回复要等持久化完成。</translation>
    </message>
    <message>
        <source>A slow disk only delays the commit. But now the disk of S1 stalls: a save takes 600 ms, and S1 handles nothing meanwhile. The network works perfectly.</source>
        <translation>慢磁盘只会推迟提交。但现在 S1 的磁盘停顿了：一次持久化需要 600 ms，其间 S1 什么也不处理。网络完全正常。</translation>
    </message>
    <message>
        <source>C1 writes x=2 next. What will happen?</source>
        <translation>接下来 C1 写入 x=2。会发生什么？</translation>
    </message>
    <message>
        <source>S1 stays the leader, and commits it late</source>
        <translation>S1 仍是领导者，只是提交得晚</translation>
    </message>
    <message>
        <source>S1 commits it at once, with the other two copies</source>
        <translation>S1 凭另外两份副本立刻提交它</translation>
    </message>
    <message>
        <source>Another server is elected</source>
        <translation>另一台服务器当选</translation>
    </message>
    <message>
        <source>A server that waits for its disk sends no heartbeats. The followers wait for 300 ms at most.</source>
        <translation>等待磁盘的服务器不发送心跳。跟随者最多等 300 ms。</translation>
    </message>
    <message>
        <source>For the followers, S1 looks as if it had crashed. Right-click the new leader and choose “Why?”: the cause is a save.

Next, the disk of S1 recovers, and S1 leads again. Then the stall returns.</source>
        <translation>在跟随者看来，S1 就像崩溃了一样。右键点击新的领导者，选择“为什么？”：起因是一次持久化。

接下来 S1 的磁盘恢复正常，S1 再次成为领导者。然后停顿再次出现。</translation>
    </message>
    <message>
        <source>The best cure is a fast disk that nothing else uses. Otherwise, the election timeout has to be longer than the slowest save.</source>
        <translation>最好的办法是用一块不与别人共用的快速磁盘。否则，选举超时就必须比最慢的持久化更长。</translation>
    </message>
    <message>
        <source>This is a recording of a Raft written in Go, as in a course. A few added lines made it write down what its servers did.

The program has one bug. Watch for the place where it first shows.</source>
        <translation>这是一个用 Go 编写的 Raft 的记录，就像课程作业那样。只加了几行代码，它就写下了各服务器所做的事。

程序里有一个错误。留意它最早出现在哪里。</translation>
    </message>
    <message>
        <source>The test has killed S0 and reconnected S2. Now S2 asks S1 for its vote. Compare their logs.</source>
        <translation>测试终止了 S0，并重新连接了 S2。现在 S2 向 S1 请求选票。比较它们的日志。</translation>
    </message>
    <message>
        <source>What must a correct S1 answer?</source>
        <translation>正确的 S1 必须怎样回答？</translation>
    </message>
    <message>
        <source>Yes: S2 has a higher term</source>
        <translation>同意：S2 的任期更高</translation>
    </message>
    <message>
        <source>Yes: S1 has not voted in this term</source>
        <translation>同意：S1 在这个任期还没有投票</translation>
    </message>
    <message>
        <source>No: S2 lacks an entry that S1 has</source>
        <translation>拒绝：S2 缺少 S1 拥有的条目</translation>
    </message>
    <message>
        <source>A new term and a free vote are not enough. The candidate&apos;s log must be at least as up-to-date as the voter&apos;s (§5.4.1).</source>
        <translation>新的任期和未投出的选票还不够。候选者的日志必须至少和投票者的一样新（§5.4.1）。</translation>
    </message>
    <message>
        <source>Vote twice</source>
        <translation>投两次票</translation>
    </message>
    <message>
        <source>Here a server votes for every candidate that asks. Elect two leaders in the same term.</source>
        <translation>这里的服务器会投票给每个来请求的候选者。在同一个任期选出两个领导者。</translation>
    </message>
    <message>
        <source>Any two majorities share a server. With one vote per term, that server can elect only one of the candidates (§5.2).</source>
        <translation>任意两个多数派都有一台共同的服务器。每个任期只有一票时，这台服务器只能选出其中一个候选者（§5.2）。</translation>
    </message>
    <message>
        <source>The forgotten vote</source>
        <translation>被遗忘的选票</translation>
    </message>
    <message>
        <source>Here votedFor is not on the disk. Elect two leaders in the same term.</source>
        <translation>这里的 votedFor 不落盘。在同一个任期选出两个领导者。</translation>
    </message>
    <message>
        <source>A server that forgets its vote can vote again in the same term. So votedFor is saved before the reply is sent (Figure 2).</source>
        <translation>忘记了选票的服务器可以在同一个任期再次投票。所以 votedFor 要在发送回复之前持久化（图 2）。</translation>
    </message>
    <message>
        <source>Any log will do</source>
        <translation>什么日志都行</translation>
    </message>
    <message>
        <source>Here voters do not compare logs. Elect a leader that lacks a committed entry.</source>
        <translation>这里的投票者不比较日志。选出一个缺少已提交条目的领导者。</translation>
    </message>
    <message>
        <source>Every majority of voters has a server with the committed entry. Its refusal keeps such a candidate from winning (§5.4.1).</source>
        <translation>每个投票多数派中都有一台服务器拥有已提交的条目。它的拒绝使这样的候选者无法获胜（§5.4.1）。</translation>
    </message>
    <message>
        <source>Counted twice</source>
        <translation>数了两次</translation>
    </message>
    <message>
        <source>Here a candidate counts replies instead of voters, and the network can copy messages. Elect two leaders in the same term.</source>
        <translation>这里的候选者数的是回复而不是投票者，而网络可以复制消息。在同一个任期选出两个领导者。</translation>
    </message>
    <message>
        <source>Messages can arrive twice. A candidate has to keep the set of its voters, not a counter (§5.2).</source>
        <translation>消息可能到达两次。候选者必须保存投票者的集合，而不是一个计数器（§5.2）。</translation>
    </message>
    <message>
        <source>A vote from the past</source>
        <translation>来自过去的选票</translation>
    </message>
    <message>
        <source>Here a candidate also counts replies from earlier terms. Elect two leaders in the same term.</source>
        <translation>这里的候选者也会计入更早任期的回复。在同一个任期选出两个领导者。</translation>
    </message>
    <message>
        <source>A vote is valid for one term only. Each reply carries its term, so that a late one can be ignored (§5.1).</source>
        <translation>一张选票只对一个任期有效。每条回复都带有任期，这样迟到的回复就可以被忽略（§5.1）。</translation>
    </message>
    <message>
        <source>Acknowledged, but not saved</source>
        <translation>已确认，却未持久化</translation>
    </message>
    <message>
        <source>Here a follower replies before it writes to its disk. Elect a leader that lacks a committed entry.</source>
        <translation>这里的跟随者在写磁盘之前就回复。选出一个缺少已提交条目的领导者。</translation>
    </message>
    <message>
        <source>The leader counted a copy that a crash could take back. So a server saves first and replies afterwards (Figure 2).</source>
        <translation>领导者计入了一个可能因崩溃而丢失的副本。所以服务器要先持久化，再回复（图 2）。</translation>
    </message>
    <message>
        <source>The late AppendEntries</source>
        <translation>迟到的 AppendEntries</translation>
    </message>
    <message>
        <source>An old AppendEntries can arrive after a newer one. So a follower deletes entries only if they conflict (Figure 2).</source>
        <translation>旧的 AppendEntries 可能在更新的之后到达。所以跟随者只在条目冲突时才删除它们（图 2）。</translation>
    </message>
    <message>
        <source>Figure 8</source>
        <translation>图 8</translation>
    </message>
    <message>
        <source>Here a leader commits any entry that is on a majority, whatever its term. Elect a leader that lacks a committed entry.</source>
        <translation>这里的领导者会提交任何在多数派上的条目，不论其任期。选出一个缺少已提交条目的领导者。</translation>
    </message>
    <message>
        <source>A candidate whose last entry has a higher term can still win, and overwrite the old entry. So a leader counts copies only of entries of its own term (§5.4.2).</source>
        <translation>最后一个条目任期更高的候选者仍然可以获胜，并覆盖旧条目。所以领导者只对本任期的条目统计副本（§5.4.2）。</translation>
    </message>
    <message>
        <source>Elect S3</source>
        <translation>选出 S3</translation>
    </message>
    <message>
        <source>You are the network and the clocks: nothing happens unless you allow it. Make S3 the leader.</source>
        <translation>你就是网络和时钟：你不允许，就什么都不会发生。让 S3 成为领导者。</translation>
    </message>
    <message>
        <source>A candidate votes for itself, so one more vote is a majority of three (§5.2).</source>
        <translation>候选者会投票给自己，所以再得一票就是三台中的多数（§5.2）。</translation>
    </message>
    <message>
        <source>Divided in two</source>
        <translation>一分为二</translation>
    </message>
    <message>
        <source>The network is cut into two groups. Elect a leader.</source>
        <translation>网络被切成了两组。选出一个领导者。</translation>
    </message>
    <message>
        <source>Let all four servers vote in term 1, without electing a leader. Only S1 and S2 can time out.</source>
        <translation>让四台服务器都在任期 1 投票，但不选出领导者。只有 S1 和 S2 可以超时。</translation>
    </message>
    <message>
        <source>Each server has one vote per term, so this term will never have a leader. Random timeouts make the next election likely to succeed (§5.2).</source>
        <translation>每台服务器在每个任期只有一票，所以这个任期永远不会有领导者。随机超时使下一次选举很可能成功（§5.2）。</translation>
    </message>
    <message>
        <source>Two leaders at once</source>
        <translation>同时有两个领导者</translation>
    </message>
    <message>
        <source>All rules are on. Still, make two servers leaders at the same time.</source>
        <translation>所有规则都已启用。尽管如此，请让两台服务器同时是领导者。</translation>
    </message>
    <message>
        <source>They lead different terms, so Election Safety holds. The older leader cannot commit, and steps down when it sees the newer term (§5.1).</source>
        <translation>它们领导的是不同的任期，所以选举安全性仍然成立。旧的领导者无法提交，看到更新的任期后就会退位（§5.1）。</translation>
    </message>
    <message>
        <source>A candidate that cannot win</source>
        <translation>赢不了的候选者</translation>
    </message>
    <message>
        <source>S3 lacks an entry, so it cannot win an election. Use it to end the leadership of S1, without any message between the two.</source>
        <translation>S3 缺少一个条目，所以赢不了选举。利用它结束 S1 的领导，但两者之间不能有任何消息。</translation>
    </message>
    <message>
        <source>A higher term spreads even through refusals, and it deposes a healthy leader. Pre-vote prevents this (dissertation, 9.6).</source>
        <translation>更高的任期即使通过拒绝也会传播，并使健康的领导者退位。预投票可以防止这种情况（博士论文 9.6）。</translation>
    </message>
    <message>
        <source>The longest log</source>
        <translation>最长的日志</translation>
    </message>
    <message>
        <source>S1 has the longest log. Make it the leader. Who would vote for it, and in which term?</source>
        <translation>S1 的日志最长。让它成为领导者。谁会投票给它？在哪个任期？</translation>
    </message>
    <message>
        <source>The term of the last entry counts first, and the length only after that. S2 and S5 have shorter logs, but more up-to-date ones (§5.4.1).</source>
        <translation>先比较最后一个条目的任期，然后才比较长度。S2 和 S5 的日志更短，却更新（§5.4.1）。</translation>
    </message>
    <message>
        <source>The first commit</source>
        <translation>第一次提交</translation>
    </message>
    <message>
        <source>Get an entry committed. In these puzzles a new leader adds no no-op, and an AppendEntries carries one entry.</source>
        <translation>让一个条目被提交。在这些谜题中，新的领导者不添加 no-op 条目，每条 AppendEntries 只携带一个条目。</translation>
    </message>
    <message>
        <source>A leader commits an entry of its term once a majority stores it. The third server was not needed at all (§5.3).</source>
        <translation>一旦多数派存储了领导者本任期的条目，领导者就提交它。第三台服务器完全用不着（§5.3）。</translation>
    </message>
    <message>
        <source>Tell everyone</source>
        <translation>通知所有人</translation>
    </message>
    <message>
        <source>S1 leads. Make all three servers know that entry 1 is committed.</source>
        <translation>S1 是领导者。让三台服务器都知道条目 1 已提交。</translation>
    </message>
    <message>
        <source>There is no commit message. Followers learn of a commit from leaderCommit in a later AppendEntries (§5.3).</source>
        <translation>不存在专门的提交消息。跟随者从之后的 AppendEntries 中的 leaderCommit 得知提交（§5.3）。</translation>
    </message>
    <message>
        <source>Now you can hold messages back. Bring entry 1 into all three logs while the commitIndex of S1 stays 0.</source>
        <translation>现在你可以扣留消息。让条目 1 进入全部三份日志，而 S1 的 commitIndex 保持为 0。</translation>
    </message>
    <message>
        <source>The leader counts replies, not copies. A client that gets no answer cannot know whether its command will take effect (§8).</source>
        <translation>领导者数的是回复，而不是副本。没有收到回复的客户端无法知道它的命令是否会生效（§8）。</translation>
    </message>
    <message>
        <source>Repair a log</source>
        <translation>修复日志</translation>
    </message>
    <message>
        <source>S2 has two entries of term 2 that no other server has. Make its log equal to that of S1.</source>
        <translation>S2 有两个任期 2 的条目，其他服务器都没有。让它的日志与 S1 的相同。</translation>
    </message>
    <message>
        <source>Lose an entry</source>
        <translation>丢失一个条目</translation>
    </message>
    <message>
        <source>The leader S1 has accepted a command. Replace that entry in the log of S1 by an entry of term 2.</source>
        <translation>领导者 S1 已接受一条命令。把 S1 日志中的这个条目替换为任期 2 的条目。</translation>
    </message>
    <message>
        <source>An entry in the log of a leader is not safe yet. This is why a client gets its answer only after the commit (§5.3).</source>
        <translation>领导者日志中的条目还不安全。所以客户端只有在提交之后才得到回复（§5.3）。</translation>
    </message>
    <message>
        <source>Commit an old entry</source>
        <translation>提交旧条目</translation>
    </message>
    <message>
        <source>S1 has restarted, with an entry of term 1 in its log. Get that entry committed.</source>
        <translation>S1 已重启，日志中有一个任期 1 的条目。让这个条目被提交。</translation>
    </message>
    <message>
        <source>A leader commits entries of earlier terms only together with one of its own term. This is why a new leader usually appends a no-op (§5.4.2, §8).</source>
        <translation>领导者只能连同本任期的条目一起提交更早任期的条目。所以新的领导者通常会追加一个 no-op 条目（§5.4.2，§8）。</translation>
    </message>
    <message>
        <source>On a majority, and still lost</source>
        <translation>在多数派上，却仍然丢失</translation>
    </message>
    <message>
        <source>The entry of term 1 is on two of three servers, and all rules are on. Remove it from every log.</source>
        <translation>任期 1 的条目在三台服务器中的两台上，且所有规则都已启用。把它从每份日志中删除。</translation>
    </message>
    <message>
        <source>A majority is not a commit. The last entry of S2 has a higher term, so S2 could still be elected (§5.4.2, Figure 8).</source>
        <translation>在多数派上不等于已提交。S2 的最后一个条目任期更高，所以 S2 仍然可以当选（§5.4.2，图 8）。</translation>
    </message>
    <message>
        <source>Two histories</source>
        <translation>两段历史</translation>
    </message>
    <message>
        <source>The leader S1 is cut off with S2. Let S2 store an entry 1 of term 1, and let S3 commit a different entry 1.</source>
        <translation>领导者 S1 和 S2 被隔离了。让 S2 存储任期 1 的条目 1，并让 S3 提交另一个条目 1。</translation>
    </message>
    <message>
        <source>Both sides accept commands, but only the majority commits. When the network heals, S1 and S2 delete their entry (§5.3).</source>
        <translation>两边都接受命令，但只有多数派能提交。网络恢复后，S1 和 S2 会删除它们的条目（§5.3）。</translation>
    </message>
    <message>
        <source>The red wall cuts all links between S1, S2 and the other three servers. Only one side has a majority. The servers do not know this. S2 is still the leader, but its messages to the other side are dropped.</source>
        <translation>红色的墙断开了 S1、S2 与另外三台服务器之间的所有链路。只有一侧是多数派，但服务器自己并不知道。S2 仍是领导者，只是它发往另一侧的消息都会被丢弃。</translation>
    </message>
    <message>
        <source>S2 has won. It is the server in the middle and reaches both others, so the model calms down. The real cluster did not: it took no writes until the switch recovered. Databases that depended on it failed over, and the API was impaired for six and a half hours.

The model cuts one link cleanly, and lacks etcd&apos;s own rules for votes.</source>
        <translation>S2 获胜了。它是中间的服务器，能连通另外两台，所以模型平静下来。真实的集群却没有：直到交换机恢复，它都不接受写入。依赖它的数据库发生了故障切换，API 受影响长达六个半小时。

模型干净地断开一条链路，也没有 etcd 自己的投票规则。</translation>
    </message>
    <message>
        <source>S1 keeps asking, but S2 still gets heartbeats and does not support it. S3 stays the leader and has committed x=1.

Source: “A Byzantine failure in the real world”, Cloudflare blog, 27 November 2020, https://blog.cloudflare.com/a-byzantine-failure-in-the-real-world/</source>
        <translation>S1 不断询问，但 S2 仍能收到心跳，不支持它。S3 保持领导者身份，并已提交 x=1。

来源：“A Byzantine failure in the real world”，Cloudflare 博客，2020 年 11 月 27 日，https://blog.cloudflare.com/a-byzantine-failure-in-the-real-world/</translation>
    </message>
    <message>
        <source>S2 came back without x=2. S2 and S3 are a majority, so they elected a leader that lacks it. Click x=2 in leader_logs.db to see where it went.

The model loses its whole cache, and has three servers. Jepsen simulated the power failures on five.

Source: https://github.com/nats-io/nats-server/issues/7564, with issue 7567.</source>
        <translation>S2 重新加入时没有 x=2。S2 和 S3 构成多数，于是选出了一个缺少它的领导者。点击 leader_logs.db 中的 x=2，看看它去了哪里。

模型会丢失整个缓存，且只有三台服务器。Jepsen 是在五台服务器上模拟断电的。

来源：https://github.com/nats-io/nats-server/issues/7564 ，以及 issue 7567。</translation>
    </message>
    <message>
        <source>What is Raft?</source>
        <translation>什么是 Raft？</translation>
    </message>
    <message>
        <source>Raft lets several servers agree on one log of commands, so that they act as one reliable machine (§2). They elect a leader, which copies each command to the others (§5). The cluster works as long as a majority of its servers is up and connected.</source>
        <translation>Raft 让多台服务器就同一份命令日志达成一致，使它们像一台可靠的机器那样工作（§2）。它们选出一个领导者，由它把每条命令复制给其他服务器（§5）。只要多数派在运行且互相连通，集群就能工作。</translation>
    </message>
    <message>
        <source>The servers have elected a leader. All three have stored and applied the command x=1.</source>
        <translation>服务器选出了一个领导者。三台服务器都存储并应用了命令 x=1。</translation>
    </message>
    <message>
        <source>What happens when the leader crashes?</source>
        <translation>领导者崩溃了会怎样？</translation>
    </message>
    <message>
        <source>The followers get no more heartbeats, so an election timer expires, and its server asks the others for their votes in a new term. With the votes of a majority it becomes the leader. The cluster takes no commands for about one election timeout (§5.2, §5.6).</source>
        <translation>跟随者收不到心跳，于是某台服务器的选举计时器到期，它进入新任期并向其他服务器请求投票。得到多数派的选票后，它成为领导者。集群大约有一个选举超时的时间不能处理命令（§5.2、§5.6）。</translation>
    </message>
    <message>
        <source>S1 has crashed. Another server leads term 2, and its log has x=1.</source>
        <translation>S1 已崩溃。另一台服务器领导任期 2，它的日志里有 x=1。</translation>
    </message>
    <message>
        <source>What is a term, and why does Raft need it?</source>
        <translation>什么是任期？Raft 为什么需要它？</translation>
    </message>
    <message>
        <source>A term is a number that grows with each election, and it has at most one leader. Every message carries its sender&apos;s term, so servers recognise an outdated leader without any clock. A server rejects requests of a lower term, and becomes a follower when it sees a higher one (§5.1).</source>
        <translation>任期是一个随每次选举递增的编号，每个任期最多有一个领导者。每条消息都带着发送者的任期，所以服务器不靠时钟就能识别过期的领导者。服务器拒绝任期更低的请求，看到更高的任期就转为跟随者（§5.1）。</translation>
    </message>
    <message>
        <source>S1 was paused as the leader of term 1. The first message of term 2 has made it a follower.</source>
        <translation>S1 暂停时是任期 1 的领导者。任期 2 的第一条消息让它成了跟随者。</translation>
    </message>
    <message>
        <source>Can a server that lacks a committed entry become the leader?</source>
        <translation>缺少已提交条目的服务器能当选领导者吗？</translation>
    </message>
    <message>
        <source>No. A committed entry is on a majority, and a candidate needs the votes of a majority, so one of its voters has the entry. That server rejects every candidate whose log is less up-to-date than its own (§5.4.1).</source>
        <translation>不能。已提交的条目在多数派上，而候选者需要多数派的选票，所以它的投票者中必有一个持有该条目。这台服务器会拒绝所有日志不如自己新的候选者（§5.4.1）。</translation>
    </message>
    <message>
        <source>S3 lacked x=1 and asked first, but S2 rejected it. S2 leads now and has sent it the entry.</source>
        <translation>S3 缺少 x=1，它先请求投票，但被 S2 拒绝了。现在 S2 是领导者，并已把该条目发给 S3。</translation>
    </message>
    <message>
        <source>Does the server with the longest log win the election?</source>
        <translation>日志最长的服务器一定赢得选举吗？</translation>
    </message>
    <message>
        <source>Not always. Voters compare the terms of the last entries first, and the lengths only if these terms are equal. A candidate does not need the best log of all, only one that is at least as up-to-date as those of a majority (§5.4.1).</source>
        <translation>不一定。投票者先比较最后一个条目的任期，任期相同时才比较长度。候选者不需要拥有最新的日志，只要不比多数派的日志旧就行（§5.4.1）。</translation>
    </message>
    <message>
        <source>S1 has the longest log, but got no vote from the others. S2 has won, since its last entry is of term 2.</source>
        <translation>S1 的日志最长，却没有得到别人的选票。S2 当选了，因为它的最后一个条目属于任期 2。</translation>
    </message>
    <message>
        <source>Can it happen that no server can be elected?</source>
        <translation>会不会没有任何服务器能当选？</translation>
    </message>
    <message>
        <source>Not while a majority is up and connected. Among these servers, one has the most up-to-date log, and all others can vote for it (§5.4.1). Raft does not guarantee when it wins, but random timeouts make a long series of failed elections very unlikely (§5.2).</source>
        <translation>只要多数派在运行且互相连通，就不会。这些服务器中总有一台的日志最新，其他服务器都可以投票给它（§5.4.1）。Raft 不保证它何时当选，但随机超时使选举连续失败的概率很低（§5.2）。</translation>
    </message>
    <message>
        <source>S1 and S2 have tried in vain. S3 has the best log of the three running servers, and has won.</source>
        <translation>S1 和 S2 都没能当选。在运行的三台服务器中 S3 的日志最新，它当选了。</translation>
    </message>
    <message>
        <source>Why are election timeouts random?</source>
        <translation>选举超时为什么是随机的？</translation>
    </message>
    <message>
        <source>Servers that start an election at the same time each vote for themselves, so the votes can be split and nobody wins. With equal timeouts, this could repeat for ever. With random ones, one server usually starts first and wins before the next timer expires (§5.2).</source>
        <translation>同时发起选举的服务器都投票给自己，选票可能被瓜分，谁也赢不了。如果超时都相同，这种情况可能一直重复。超时随机时，通常有一台服务器先发起选举，并在下一个计时器到期前获胜（§5.2）。</translation>
    </message>
    <message>
        <source>Three candidates split the votes of term 1. Then one timer expired first, and its server won term 2.</source>
        <translation>三个候选者瓜分了任期 1 的选票。随后有一个计时器先到期，它的服务器赢得了任期 2。</translation>
    </message>
    <message>
        <source>What if the election timeout is too short?</source>
        <translation>选举超时太短会怎样？</translation>
    </message>
    <message>
        <source>Then timers expire before votes or heartbeats can arrive, and one election follows another. No committed entry is lost, but the cluster makes little or no progress. Choose a timeout of at least ten times a round trip, including the write to disk (§5.6).</source>
        <translation>那样的话，选票或心跳还没到，计时器就到期了，选举会一场接一场。已提交的条目不会丢失，但集群几乎无法取得进展。超时至少应取往返时间（含写盘）的十倍（§5.6）。</translation>
    </message>
    <message>
        <source>A round trip takes 40 ms, and the timeouts are 15 to 25 ms. After more than ten terms there is still no leader.</source>
        <translation>往返需要 40 ms，而超时只有 15 到 25 ms。十多个任期过去了，仍然没有领导者。</translation>
    </message>
    <message>
        <source>Does Raft work if the servers are far apart?</source>
        <translation>服务器相距很远时 Raft 还能工作吗？</translation>
    </message>
    <message>
        <source>What happens when an isolated server returns with a high term?</source>
        <translation>被隔离的服务器带着很高的任期回来会怎样？</translation>
    </message>
    <message>
        <source>Its term makes the leader step down, so there is a needless election (§5.1). It cannot win that election if it has missed a committed entry (§5.4.1). Pre-vote prevents the disruption: a server raises its term only if a majority would vote for it (dissertation, §9.6).</source>
        <translation>它的任期会让领导者退位，引发一次不必要的选举（§5.1）。如果它错过了已提交的条目，就赢不了这次选举（§5.4.1）。预投票可以避免这种干扰：只有多数派愿意投票时，服务器才增加任期（博士论文 §9.6）。</translation>
    </message>
    <message>
        <source>S3 has forced an election, but has not won it. It follows the new leader and has received x=1.</source>
        <translation>S3 引发了一次选举，但没有获胜。它跟随新的领导者，并收到了 x=1。</translation>
    </message>
    <message>
        <source>When is votedFor reset?</source>
        <translation>votedFor 什么时候重置？</translation>
    </message>
    <message>
        <source>Only when currentTerm grows, because votedFor is the vote of the current term (Figure 2). A heartbeat, a lost election or a restart must not clear it. Otherwise the server could vote twice in one term, and two candidates could win (§5.2).</source>
        <translation>只在 currentTerm 增大时重置，因为 votedFor 是当前任期的投票（图 2）。心跳、选举失败或重启都不能清除它。否则服务器可能在一个任期内投两次票，两个候选者就可能同时当选（§5.2）。</translation>
    </message>
    <message>
        <source>S3 kept its vote for S1 through heartbeats and a restart. Only term 2 let it vote for S2.</source>
        <translation>经过心跳和一次重启，S3 一直保留着投给 S1 的票。到了任期 2，它才能投票给 S2。</translation>
    </message>
    <message>
        <source>Why does a server grant its vote to the same candidate again?</source>
        <translation>为什么服务器会再次投票给同一个候选者？</translation>
    </message>
    <message>
        <source>The first reply may have been lost, and the request can arrive again (§5.5). Repeating the same vote does no harm, so Figure 2 allows it if votedFor is this candidate. The candidate has to count each voter only once.</source>
        <translation>第一个回复可能丢失了，请求也可能再次到达（§5.5）。重复同一张选票没有害处，所以只要 votedFor 就是这个候选者，图 2 就允许这样做。候选者对每个投票者只能计一次票。</translation>
    </message>
    <message>
        <source>The first vote of S2 was dropped. S2 granted the copy of the request too, so S1 has won term 1.</source>
        <translation>S2 的第一张选票丢失了。S2 对请求的副本也投了赞成票，所以 S1 赢得了任期 1。</translation>
    </message>
    <message>
        <source>When does a server reset its election timer?</source>
        <translation>服务器什么时候重置选举计时器？</translation>
    </message>
    <message>
        <source>When it gets an AppendEntries from the current leader, grants a vote, or starts an election (Figure 2). An idle leader therefore sends heartbeats, which are AppendEntries without entries (§5.2). A rejected RequestVote does not reset the timer, so a candidate that cannot win does not hold back the others.</source>
        <translation>在收到当前领导者的 AppendEntries、投出选票或发起选举时（图 2）。因此空闲的领导者会发送心跳，即不带条目的 AppendEntries（§5.2）。被拒绝的 RequestVote 不会重置计时器，所以赢不了的候选者不会拖住其他服务器。</translation>
    </message>
    <message>
        <source>S1 has an old log and asked for votes again and again. The timer of S2 ran down all the same, and S2 has won.</source>
        <translation>S1 的日志较旧，它一次次请求投票。S2 的计时器照样走完，S2 当选了。</translation>
    </message>
    <message>
        <source>Can I choose which server becomes the leader?</source>
        <translation>可以指定哪台服务器当领导者吗？</translation>
    </message>
    <message>
        <source>Not in an ordinary election, but a leader can hand over. It brings the chosen server&apos;s log up to date and sends it TimeoutNow. That server starts an election at once, and almost always wins it (dissertation, §3.10).</source>
        <translation>在普通选举中不行，但领导者可以转移领导权。它先把目标服务器的日志补齐，再向它发送 TimeoutNow。那台服务器立即发起选举，而且几乎总能获胜（博士论文 §3.10）。</translation>
    </message>
    <message>
        <source>S3 has taken over without waiting for an election timeout.</source>
        <translation>S3 没有等待选举超时就接任了。</translation>
    </message>
    <message>
        <source>What if only the link between the leader and one follower fails?</source>
        <translation>如果只有领导者和一个跟随者之间的链路断了会怎样？</translation>
    </message>
    <message>
        <source>That follower gets no heartbeats and starts an election. Its higher term reaches the leader through the other servers and deposes it, perhaps again and again. With pre-vote, servers that still get heartbeats do not support the follower, and the leader stays (dissertation, §9.6).</source>
        <translation>这个跟随者收不到心跳，于是发起选举。它更高的任期经其他服务器传到领导者，使其退位，而且可能反复发生。启用预投票后，仍能收到心跳的服务器不会支持它，领导者得以留任（博士论文 §9.6）。</translation>
    </message>
    <message>
        <source>S1 still reached a majority. But S2 has voted for S3 and passed on the new term, so S1 has stepped down.</source>
        <translation>S1 仍能连通多数派。但 S2 投票给了 S3，并把新任期传了过来，所以 S1 退位了。</translation>
    </message>
    <message>
        <source>Can there be two leaders at the same time (split brain)?</source>
        <translation>会不会同时有两个领导者（脑裂）？</translation>
    </message>
    <message>
        <source>Yes, but never in the same term, because each server has one vote per term and a leader needs a majority (§5.2). A leader that is cut off may not know that it was replaced. It cannot commit new commands, since every majority includes a server that rejects its old term (§5.1).</source>
        <translation>会，但绝不会在同一个任期内，因为每台服务器每个任期只有一票，而领导者需要多数派（§5.2）。被隔离的领导者可能不知道自己已被取代。它无法提交新命令，因为任何多数派里都有服务器会拒绝它的旧任期（§5.1）。</translation>
    </message>
    <message>
        <source>There are two leaders, of terms 1 and 2. Only the one with a majority has committed its command.</source>
        <translation>现在有两个领导者，分属任期 1 和任期 2。只有拥有多数派的那个提交了命令。</translation>
    </message>
    <message>
        <source>Both sides of a partition append entries. Which ones survive?</source>
        <translation>分区两边都追加了条目，哪些会保留下来？</translation>
    </message>
    <message>
        <source>Those of the side with a majority, because only that side can commit. When the partition heals, the old leader steps down, and the new leader&apos;s entries replace the conflicting ones (§5.3). Logs are never merged, and no client was told that a replaced entry had succeeded.</source>
        <translation>多数派一边的条目会保留，因为只有那一边能提交。分区恢复后，旧领导者退位，新领导者的条目会取代冲突的条目（§5.3）。日志从不合并，而被取代的条目也从未向客户端确认过成功。</translation>
    </message>
    <message>
        <source>S1 and S2 have deleted “old”. All five logs have “new”.</source>
        <translation>S1 和 S2 删除了“old”。五份日志里都有“new”。</translation>
    </message>
    <message>
        <source>Why should a cluster have an odd number of servers?</source>
        <translation>集群的服务器数量为什么应该是奇数？</translation>
    </message>
    <message>
        <source>An even number is safe too, but the extra server tolerates no extra failure. A majority is 2 of 3, 3 of 4, and 3 of 5 (§5.2). So three and four servers both survive one failure, and five survive two (§2).</source>
        <translation>偶数同样安全，但多出的那台服务器并不能多容忍一次故障。多数派是 3 台中的 2 台、4 台中的 3 台、5 台中的 3 台（§5.2）。所以三台和四台都只能容忍一台故障，五台能容忍两台（§2）。</translation>
    </message>
    <message>
        <source>Four servers committed “a” with one server down. With two down, “b” is not committed.</source>
        <translation>四台服务器坏一台时提交了“a”。坏两台时，“b”无法提交。</translation>
    </message>
    <message>
        <source>Why does a cluster of two servers have no leader when one fails?</source>
        <translation>两台服务器的集群坏了一台，为什么就选不出领导者？</translation>
    </message>
    <message>
        <source>A majority of two servers is both of them (§5.2). The survivor cannot tell a crash from a broken link, and if each could lead alone, there could be two leaders. So it takes three servers to survive one failure.</source>
        <translation>两台服务器的多数派就是两台（§5.2）。幸存者分不清对方是崩溃了还是链路断了，如果各自都能单独领导，就可能出现两个领导者。所以要容忍一台故障，需要三台服务器。</translation>
    </message>
    <message>
        <source>S2 starts one election after another. It gets only its own vote, one of two.</source>
        <translation>S2 一次次发起选举。它只得到自己的一票，即两票中的一票。</translation>
    </message>
    <message>
        <source>Is it a majority of all servers, or of those that are up?</source>
        <translation>多数派是按所有服务器算，还是按存活的服务器算？</translation>
    </message>
    <message>
        <source>Of all voters in the configuration, whether they are up or not, and the leader or candidate counts itself (§5.2). Only then do any two majorities share a server. A crashed server counts until a membership change removes it (§6).</source>
        <translation>按配置中的所有投票者算，不论它们是否存活，领导者或候选者也把自己算在内（§5.2）。只有这样，任意两个多数派才必有一台共同的服务器。崩溃的服务器在被成员变更移除之前一直计入总数（§6）。</translation>
    </message>
    <message>
        <source>S4 and S5 are all the servers that are up. They are two of five, so neither is elected.</source>
        <translation>存活的只有 S4 和 S5。它们只是五台中的两台，所以谁也无法当选。</translation>
    </message>
    <message>
        <source>One of five servers fails. Can the other four still elect a leader?</source>
        <translation>五台服务器坏了一台，剩下四台还能选出领导者吗？</translation>
    </message>
    <message>
        <source>Yes. The majority is still three of five, and four servers can give three votes. If the votes are split two against two, the candidates try again after new random timeouts (§5.2).</source>
        <translation>能。多数派仍是五台中的三台，四台服务器足以投出三票。如果选票被二比二瓜分，候选者会在新的随机超时之后重试（§5.2）。</translation>
    </message>
    <message>
        <source>In term 2, S2 and S3 got two votes each. Term 3 has a leader.</source>
        <translation>在任期 2，S2 和 S3 各得两票。任期 3 选出了领导者。</translation>
    </message>
    <message>
        <source>What does a leader do when it cannot reach a majority?</source>
        <translation>领导者连不上多数派时会怎么做？</translation>
    </message>
    <message>
        <source>In the paper it stays leader and keeps appending commands, but commits none of them (§5.3). Its clients wait in vain, since Raft puts consistency before availability. With check-quorum it steps down after an election timeout without replies from a majority, so that clients try another server (dissertation, §6.2).</source>
        <translation>按照论文，它仍是领导者并继续追加命令，但一条也提交不了（§5.3）。它的客户端只能空等，因为 Raft 把一致性放在可用性之前。启用多数派检查后，如果一个选举超时内没有得到多数派的回复，它就退位，让客户端去找别的服务器（博士论文 §6.2）。</translation>
    </message>
    <message>
        <source>S1 could not commit “a”. Check-quorum is on, so it has stepped down.</source>
        <translation>S1 无法提交“a”。多数派检查已启用，所以它退位了。</translation>
    </message>
    <message>
        <source>What if a majority of the servers is gone for good?</source>
        <translation>如果多数服务器永久丢失了怎么办？</translation>
    </message>
    <message>
        <source>Then the cluster stops: it can elect no leader, commit nothing, and not even change its members. An operator has to start a new cluster from a survivor or a backup. That can lose committed entries, which may have been only on the lost servers (dissertation, §3.8).</source>
        <translation>那么集群就停止了：选不出领导者，无法提交，连成员变更也做不了。运维人员只能用幸存的服务器或备份重建集群。这可能丢失已提交的条目，因为它们也许只存在于丢失的服务器上（博士论文 §3.8）。</translation>
    </message>
    <message>
        <source>S3 cannot be elected alone. It also lacks x=1, which S1 and S2 had committed.</source>
        <translation>S3 无法独自当选。它还缺少 S1 和 S2 已提交的 x=1。</translation>
    </message>
    <message>
        <source>When is an entry committed?</source>
        <translation>条目什么时候算已提交？</translation>
    </message>
    <message>
        <source>Three of five servers have x=1. It is committed, and the client has its reply.</source>
        <translation>五台服务器中有三台存了 x=1。它已提交，客户端也收到了回复。</translation>
    </message>
    <message>
        <source>What if the leader commits an entry and crashes before it tells the followers?</source>
        <translation>领导者提交了条目，还没通知跟随者就崩溃了，会怎样？</translation>
    </message>
    <message>
        <source>Only S1 knew that x=1 was committed. The new leader has committed it with its no-op.</source>
        <translation>原先只有 S1 知道 x=1 已提交。新领导者用它的 no-op 把该条目一并提交了。</translation>
    </message>
    <message>
        <source>What happens to an uncommitted entry when the leader crashes?</source>
        <translation>领导者崩溃时，未提交的条目会怎样？</translation>
    </message>
    <message>
        <source>That depends on who is elected. A new leader that has the entry keeps it, and commits it with an entry of its own term (§5.4.2). A leader without the entry overwrites it, which is safe because no client was told of a success (§5.3).</source>
        <translation>这取决于谁当选。持有该条目的新领导者会保留它，并随自己任期的条目一起提交（§5.4.2）。没有该条目的领导者会覆盖它，这是安全的，因为还没有向任何客户端确认过成功（§5.3）。</translation>
    </message>
    <message>
        <source>The new leader S2 had “a”, so “a” is committed. Only S1 had “b”, and it was overwritten.</source>
        <translation>新领导者 S2 持有“a”，所以“a”被提交了。“b”只在 S1 上，它被覆盖了。</translation>
    </message>
    <message>
        <source>Why can a leader not commit entries of earlier terms by counting copies (Figure 8)?</source>
        <translation>为什么领导者不能靠统计副本数来提交之前任期的条目（图 8）？</translation>
    </message>
    <message>
        <source>A server whose last entry has a later term can still be elected and overwrite such an entry, even on a majority. Figure 8 shows this, and it loses no committed data, since the entry never counted as committed. An old entry is committed only together with a later one of the leader&apos;s own term (§5.4.2).</source>
        <translation>即使这样的条目已在多数派上，最后一个条目任期更高的服务器仍可能当选并覆盖它。图 8 展示的就是这种情况，其中并没有丢失已提交的数据，因为该条目从未算作已提交。旧条目只能随领导者自己任期的后续条目一起提交（§5.4.2）。</translation>
    </message>
    <message>
        <source>“two” was on three of five servers, but S1 did not commit it. S5 was elected and has overwritten it.</source>
        <translation>“two”曾在五台中的三台上，但 S1 没有提交它。S5 当选后覆盖了它。</translation>
    </message>
    <message>
        <source>Why does a new leader append a no-op?</source>
        <translation>新领导者为什么要追加一个 no-op？</translation>
    </message>
    <message>
        <source>A new leader has all committed entries, but does not know which of its entries these are. It finds out only by committing an entry of its own term (§5.4.2). The no-op does that at once, so old commands and reads need not wait for the next write (§8).</source>
        <translation>新领导者持有所有已提交的条目，但不知道自己的条目中哪些已提交。它只有提交一个自己任期的条目才能弄清（§5.4.2）。no-op 立即做到了这一点，旧命令和读请求就不必等待下一次写入（§8）。</translation>
    </message>
    <message>
        <source>Without a no-op, S1 led and left “old” uncommitted. The no-op of S2 has committed it.</source>
        <translation>没有 no-op 时，S1 当了领导者，“old”却一直未提交。S2 的 no-op 把它提交了。</translation>
    </message>
    <message>
        <source>When does a follower delete entries of its log?</source>
        <translation>跟随者什么时候删除自己日志中的条目？</translation>
    </message>
    <message>
        <source>Only when the leader sends an entry with the same index and another term. The follower then deletes its entry and all that follow (Figure 2, §5.3). Extra entries without such a conflict stay, and a leader never deletes entries of its own log.</source>
        <translation>只有当领导者发来索引相同而任期不同的条目时。这时跟随者删除自己的该条目及其后的所有条目（图 2、§5.3）。没有这种冲突的多余条目会留着，而领导者从不删除自己日志中的条目。</translation>
    </message>
    <message>
        <source>Heartbeats left the two extra entries of S3 alone. Entry 2 of term 2 conflicted with them, and both were deleted.</source>
        <translation>心跳没有动 S3 多出的两个条目。任期 2 的条目 2 与它们冲突，于是两个都被删除了。</translation>
    </message>
    <message>
        <source>What are prevLogIndex and prevLogTerm for?</source>
        <translation>prevLogIndex 和 prevLogTerm 有什么用？</translation>
    </message>
    <message>
        <source>They name the entry before the new ones, and a follower rejects the message unless it has that entry. So a log has no gaps. It follows that two logs with an entry of the same index and term are identical up to that entry (§5.3).</source>
        <translation>它们指明新条目之前的那个条目，跟随者没有该条目就拒绝这条消息。所以日志不会有空洞。由此可知，两份日志只要有一个索引和任期都相同的条目，到该条目为止就完全一致（§5.3）。</translation>
    </message>
    <message>
        <source>S3 rejected “a”, since its entry 2 was of another term. S1 went back one entry, and now the logs match.</source>
        <translation>S3 拒绝了“a”，因为它的条目 2 属于另一个任期。S1 回退了一个条目，现在日志一致了。</translation>
    </message>
    <message>
        <source>When do followers apply an entry?</source>
        <translation>跟随者什么时候应用条目？</translation>
    </message>
    <message>
        <source>When they learn that it is committed. Raft has no commit message: each AppendEntries, also a heartbeat, carries the leader&apos;s commitIndex (§5.3). A follower takes it over only up to the last entry that this message has checked, since later ones may be wrong (Figure 2).</source>
        <translation>在得知它已提交的时候。Raft 没有专门的提交消息：每个 AppendEntries（包括心跳）都带着领导者的 commitIndex（§5.3）。跟随者最多只采纳到这条消息检查过的最后一个条目，因为之后的条目可能是错的（图 2）。</translation>
    </message>
    <message>
        <source>S1 applied x=1 first. The followers applied it when the next heartbeat arrived.</source>
        <translation>S1 先应用了 x=1。下一次心跳到达时，跟随者才应用它。</translation>
    </message>
    <message>
        <source>How does a follower catch up after a crash?</source>
        <translation>跟随者崩溃后如何追上进度？</translation>
    </message>
    <message>
        <source>The leader keeps sending to it, however long it is down (§5.5). The restarted follower reads its log from disk, and the leader sends the entries after the last one that both have (§5.3). If the leader has compacted these entries, it sends a snapshot instead (§7).</source>
        <translation>不管它宕机多久，领导者都会不断重试（§5.5）。重启的跟随者从磁盘读出日志，领导者把双方最后一个共同条目之后的条目发给它（§5.3）。如果这些条目已被压缩，领导者就改发快照（§7）。</translation>
    </message>
    <message>
        <source>S3 has received the two entries that it had missed, and has applied them.</source>
        <translation>S3 收到了错过的两个条目，并已应用。</translation>
    </message>
    <message>
        <source>How does a client find the leader?</source>
        <translation>客户端如何找到领导者？</translation>
    </message>
    <message>
        <source>It asks any server. A follower rejects the command and names the leader that it knows, and after a timeout the client tries another server (§8). A follower may also forward the command, but only the leader appends it (dissertation, §6.2).</source>
        <translation>它可以询问任意一台服务器。跟随者会拒绝命令并告知它所知的领导者；如果超时，客户端就换一台服务器（§8）。跟随者也可以转发命令，但只有领导者能追加它（博士论文 §6.2）。</translation>
    </message>
    <message>
        <source>S3 has redirected the client to S1, which has committed x=1.</source>
        <translation>S3 把客户端重定向到 S1，S1 提交了 x=1。</translation>
    </message>
    <message>
        <source>Can a request that failed for the client still be committed?</source>
        <translation>客户端认为失败的请求还可能被提交吗？</translation>
    </message>
    <message>
        <source>Yes. A timeout only means that the outcome is unknown: the entry may be in a log, and this or a later leader can still commit it (§5.3, §5.4.2). The client should repeat the command with the same serial number until it gets a reply (§8).</source>
        <translation>可能。超时只说明结果未知：条目也许已在某份日志里，现任或之后的领导者仍可能提交它（§5.3、§5.4.2）。客户端应当用同一个序列号重发命令，直到收到回复（§8）。</translation>
    </message>
    <message>
        <source>The client&apos;s request had timed out, and it is cut off. When S2 returned, x=1 was committed all the same.</source>
        <translation>客户端的请求已超时，它的链路也断了。S2 回来后，x=1 仍然被提交了。</translation>
    </message>
    <message>
        <source>Is a command applied twice if the leader crashes before it replies?</source>
        <translation>如果领导者在回复前崩溃，命令会被应用两次吗？</translation>
    </message>
    <message>
        <source>No, although the client sends it again to the new leader. Each command has a serial number, and the state machine stores each client&apos;s last number and result. A repeated command gets the stored result and is not applied again (§8).</source>
        <translation>不会，尽管客户端会把它重发给新领导者。每条命令都带序列号，状态机保存每个客户端最后的序列号和结果。重复的命令直接得到保存的结果，不会再次应用（§8）。</translation>
    </message>
    <message>
        <source>The client has sent its command again, and the new leader has replied. The command was applied once.</source>
        <translation>客户端重发了命令，新领导者作了回复。这条命令只应用了一次。</translation>
    </message>
    <message>
        <source>Can a read from the leader return stale data?</source>
        <translation>从领导者读取会读到过期数据吗？</translation>
    </message>
    <message>
        <source>Yes, if the leader answers from its own state without a check. It may have been replaced without knowing it, and the new leader may have committed newer values. A linearizable read goes through the log, or waits until a majority has answered a heartbeat (§8).</source>
        <translation>会，如果领导者不做确认就用自己的状态回复。它可能已被取代而不自知，新领导者也许已提交了更新的值。线性一致的读要么走日志，要么等多数派回复一次心跳（§8）。</translation>
    </message>
    <message>
        <source>The check is disabled here. S1 has answered with x=1, although x=2 was committed before.</source>
        <translation>这里关闭了这项确认。x=2 早已提交，S1 却回复了 x=1。</translation>
    </message>
    <message>
        <source>How can reads be linearizable without a log entry (ReadIndex)?</source>
        <translation>不写日志如何实现线性一致读（ReadIndex）？</translation>
    </message>
    <message>
        <source>The leader notes its commitIndex, and confirms with one round of heartbeats that a majority still follows it. It answers when it has applied the log up to the noted index. A new leader first has to commit an entry of its own term (§8; dissertation, §6.4).</source>
        <translation>领导者记下自己的 commitIndex，再用一轮心跳确认多数派仍在跟随它。等日志应用到记下的索引后，它就回复。新领导者必须先提交一个自己任期的条目（§8；博士论文 §6.4）。</translation>
    </message>
    <message>
        <source>S1 has answered the read after a round of heartbeats. Its log has not grown.</source>
        <translation>S1 在一轮心跳之后回复了读请求。它的日志没有增长。</translation>
    </message>
    <message>
        <source>What is a leader lease, and does Raft depend on clocks?</source>
        <translation>什么是领导者租约？Raft 依赖时钟吗？</translation>
    </message>
    <message>
        <source>Raft&apos;s safety does not depend on clocks (§5.6), but a lease does. After a majority has answered a heartbeat, the leader assumes that nobody else is elected for an election timeout, and answers reads at once. If clocks drift too far, such a read can be stale (dissertation, §6.4.1).</source>
        <translation>Raft 的安全性不依赖时钟（§5.6），但租约依赖。多数派回复心跳之后，领导者假定一个选举超时之内不会有别人当选，于是直接回复读请求。如果时钟漂移过大，这样的读就可能过期（博士论文 §6.4.1）。</translation>
    </message>
    <message>
        <source>S1 is cut off. It answered the first read within its lease, but not the second one after it.</source>
        <translation>S1 被隔离了。它回复了租约期内的第一次读，但没有回复租约到期后的第二次。</translation>
    </message>
    <message>
        <source>Can clients read from followers?</source>
        <translation>客户端可以从跟随者读取吗？</translation>
    </message>
    <message>
        <source>The client was told that x is 2. The value on S3 is still 1.</source>
        <translation>客户端已得知 x 是 2。S3 上的值却仍是 1。</translation>
    </message>
    <message>
        <source>What is the difference between commitIndex and lastApplied?</source>
        <translation>commitIndex 和 lastApplied 有什么区别？</translation>
    </message>
    <message>
        <source>commitIndex is the last entry that a server knows to be committed, and lastApplied is the last one that its state machine has executed (Figure 2). A state machine in memory is empty after a restart, so lastApplied begins at 0 and the log is applied again. A state machine on disk has to save lastApplied with its data (dissertation, §3.8).</source>
        <translation>commitIndex 是服务器已知提交了的最后一个条目，lastApplied 是它的状态机执行过的最后一个条目（图 2）。内存中的状态机重启后是空的，所以 lastApplied 从 0 开始，日志会重新应用一遍。磁盘上的状态机则必须把 lastApplied 和数据一起持久化（博士论文 §3.8）。</translation>
    </message>
    <message>
        <source>S3 restarted with its log, but without values. A heartbeat raised its commitIndex, and it has applied x=1 again.</source>
        <translation>S3 重启时有日志，但没有值。一次心跳提高了它的 commitIndex，它重新应用了 x=1。</translation>
    </message>
    <message>
        <source>Why does a leader need both nextIndex and matchIndex?</source>
        <translation>领导者为什么同时需要 nextIndex 和 matchIndex？</translation>
    </message>
    <message>
        <source>nextIndex is a guess of what to send next: it begins after the leader&apos;s last entry, and goes back when the follower rejects. matchIndex is what the follower has confirmed: it begins at 0 and only grows. Only matchIndex may decide a commit (Figure 2, §5.3).</source>
        <translation>nextIndex 是对下一步该发什么的猜测：它从领导者最后一个条目之后开始，被跟随者拒绝就回退。matchIndex 是跟随者已确认的位置：它从 0 开始，只增不减。只有 matchIndex 能用来决定提交（图 2、§5.3）。</translation>
    </message>
    <message>
        <source>For S3, nextIndex went from 4 back to 2, while matchIndex stayed 0. Now S3 has confirmed entry 3.</source>
        <translation>S3 的 nextIndex 从 4 退到 2，这期间 matchIndex 一直是 0。现在 S3 确认了条目 3。</translation>
    </message>
    <message>
        <source>Why must currentTerm, votedFor and the log be on disk?</source>
        <translation>为什么 currentTerm、votedFor 和日志必须持久化？</translation>
    </message>
    <message>
        <source>A server that forgets its term or vote can vote twice in one term. A server that forgets entries can break the majority that committed them. So all three are saved before the server replies (Figure 2; dissertation, §3.8).</source>
        <translation>忘记任期或投票的服务器可能在一个任期内投两次票。忘记条目的服务器可能破坏当初提交这些条目的多数派。所以这三项都要在服务器回复之前持久化（图 2；博士论文 §3.8）。</translation>
    </message>
    <message>
        <source>Here votedFor is not saved. S2 voted for S1, restarted, and voted for S3, so term 1 has two leaders.</source>
        <translation>这里没有持久化 votedFor。S2 投票给 S1，重启后又投给 S3，于是任期 1 有了两个领导者。</translation>
    </message>
    <message>
        <source>Why does commitIndex not have to be saved?</source>
        <translation>为什么 commitIndex 不需要持久化？</translation>
    </message>
    <message>
        <source>The logs decide what is committed, and commitIndex only says how much of that a server knows. After a restart it begins at 0, which delays applying but undoes nothing. The next leader commits an entry of its term, and so all servers learn the index again (dissertation, §3.8).</source>
        <translation>哪些条目已提交是由日志决定的，commitIndex 只表示一台服务器知道了多少。重启后它从 0 开始，这只会推迟应用，不会撤销任何东西。下一个领导者提交一个自己任期的条目后，所有服务器就重新得知这个索引（博士论文 §3.8）。</translation>
    </message>
    <message>
        <source>All three servers restarted with commitIndex 0. After one election, all have applied x=1 again.</source>
        <translation>三台服务器重启时 commitIndex 都是 0。经过一次选举，它们都重新应用了 x=1。</translation>
    </message>
    <message>
        <source>Can a server rejoin after it has lost its disk?</source>
        <translation>丢失了磁盘数据的服务器还能重新加入吗？</translation>
    </message>
    <message>
        <source>Not as the same member, since it has forgotten its votes and the entries that were counted on it. Together with a lagging server, it could elect a leader that lacks committed entries. Remove it, and add it again under a new identity (dissertation, §3.8).</source>
        <translation>不能以原来的成员身份加入，因为它忘记了自己的投票，也丢了曾被计入多数派的条目。它和一台落后的服务器可能一起选出缺少已提交条目的领导者。你应当先移除它，再用新的身份添加（博士论文 §3.8）。</translation>
    </message>
    <message>
        <source>S2 came back empty and voted for S3. The new leader lacks x=1, which was committed.</source>
        <translation>S2 空着回来，并投票给了 S3。新领导者缺少已提交的 x=1。</translation>
    </message>
    <message>
        <source>What if a reply arrives twice?</source>
        <translation>如果一个回复到达两次会怎样？</translation>
    </message>
    <message>
        <source>It does no harm if the leader records facts instead of counting replies. A success sets matchIndex to the last entry of its request, so a copy changes nothing (Figure 2). A follower likewise ignores entries that it already has (§5.5).</source>
        <translation>只要领导者记录的是事实而不是回复的个数，就没有害处。成功的回复把 matchIndex 设为对应请求的最后一个条目，所以副本不会改变任何东西（图 2）。同样，跟随者会忽略自己已有的条目（§5.5）。</translation>
    </message>
    <message>
        <source>S1 got the reply of S2 twice. It still counts two copies of five, so “a” is not committed.</source>
        <translation>S1 两次收到 S2 的回复。它仍然只算五份中的两份，所以“a”没有提交。</translation>
    </message>
    <message>
        <source>What if a reply arrives late, in another term?</source>
        <translation>如果回复迟到了，到达时已是另一个任期，会怎样？</translation>
    </message>
    <message>
        <source>The receiver has to ignore it, since it answers a request of a term that is over (§5.1). A vote of term 1 says nothing about term 2, in which that server may have voted for another candidate. Within one term, a late reply must not lower matchIndex (Figure 2).</source>
        <translation>接收方必须忽略它，因为它回复的请求属于已经结束的任期（§5.1）。任期 1 的选票与任期 2 无关，那台服务器在任期 2 也许投给了别的候选者。在同一个任期内，迟到的回复不能让 matchIndex 变小（图 2）。</translation>
    </message>
    <message>
        <source>The vote of S2 for term 1 arrived in term 2. S1 has ignored it and is still a candidate.</source>
        <translation>S2 在任期 1 的选票到任期 2 才到达。S1 忽略了它，仍然是候选者。</translation>
    </message>
    <message>
        <source>What if AppendEntries messages arrive out of order?</source>
        <translation>如果 AppendEntries 乱序到达会怎样？</translation>
    </message>
    <message>
        <source>Raft does not rely on their order. A message that is too early fails the check of prevLogIndex, and its entries are sent again. A late one changes nothing, provided that the follower deletes entries only on a conflict (Figure 2, §5.5).</source>
        <translation>Raft 不依赖它们的顺序。来得太早的消息通不过 prevLogIndex 检查，其中的条目会被重发。迟到的消息不会改变任何东西，前提是跟随者只在冲突时才删除条目（图 2、§5.5）。</translation>
    </message>
    <message>
        <source>The message with only “a” reached S2 after the one with “a” and “b”. S2 has kept “b”.</source>
        <translation>只带“a”的消息比带“a”和“b”的消息更晚到达 S2。S2 保留了“b”。</translation>
    </message>
    <message>
        <source>How do I add a server to a running cluster?</source>
        <translation>如何向运行中的集群添加服务器？</translation>
    </message>
    <message>
        <source>The new server first gets the log as a learner, which does not vote or count for a majority. When it has caught up, the leader appends the new configuration to the log, like a command. The cluster keeps serving clients meanwhile (§6; dissertation, §4.2.1).</source>
        <translation>新服务器先作为学习者接收日志，学习者不投票，也不计入多数派。等它追上之后，领导者把新配置像命令一样追加到日志里。成员变更期间，集群照常为客户端服务（§6；博士论文 §4.2.1）。</translation>
    </message>
    <message>
        <source>S4 got the log as a learner, and is a voter now.</source>
        <translation>S4 先作为学习者收到了日志，现在它是投票者。</translation>
    </message>
    <message>
        <source>Does a membership change count when it is appended or when it is committed?</source>
        <translation>成员变更是在追加时生效，还是在提交时生效？</translation>
    </message>
    <message>
        <source>When it is appended: a server always uses the latest configuration in its log, committed or not (§6). So once it is committed, the leader knows that a majority uses it, and may begin the next change. If the entry is overwritten, the server returns to the configuration before it (dissertation, §4.1).</source>
        <translation>在追加时生效：服务器总是使用自己日志中最新的配置，不论它是否已提交（§6）。这样，配置一旦提交，领导者就知道多数派已在使用它，可以开始下一次变更。如果该条目被覆盖，服务器就退回之前的配置（博士论文 §4.1）。</translation>
    </message>
    <message>
        <source>S1 used its new configuration without S4 at once. The entry was overwritten, so S1 counts four voters again.</source>
        <translation>S1 立即使用了不含 S4 的新配置。该条目被覆盖了，所以 S1 又按四个投票者计数。</translation>
    </message>
    <message>
        <source>Why does joint consensus need both majorities?</source>
        <translation>联合共识为什么需要两个多数派？</translation>
    </message>
    <message>
        <source>The rule is disabled here. S3 committed with three of five new voters, while two of three old voters elected S1.</source>
        <translation>这里关闭了这条规则。S3 靠五个新投票者中的三个完成了提交，同时三个旧投票者中的两个选出了 S1。</translation>
    </message>
    <message>
        <source>Why does a removed server disrupt the cluster?</source>
        <translation>被移除的服务器为什么会干扰集群？</translation>
    </message>
    <message>
        <source>It gets no more heartbeats and may never learn of its removal, so it starts elections whose terms depose the leader. As a cure, servers ignore RequestVote for the minimum election timeout after each message from their leader (§6). Also stop the removed server once the change is committed.</source>
        <translation>它再也收不到心跳，也可能永远不知道自己已被移除，于是不断发起选举，用更高的任期迫使领导者退位。解决办法是：服务器每次收到领导者的消息后，在最短选举超时之内忽略 RequestVote（§6）。另外，变更提交之后你应当停掉被移除的服务器。</translation>
    </message>
    <message>
        <source>S3 was removed and kept running. Its election has deposed S1.</source>
        <translation>S3 被移除后仍在运行。它发起的选举让 S1 退位了。</translation>
    </message>
    <message>
        <source>Why is the cluster stuck after a server was removed?</source>
        <translation>移除一台服务器之后，集群为什么卡住了？</translation>
    </message>
    <message>
        <source>Usually the server was stopped before the change was committed. Servers without the new configuration still count it for their majority. So a removed server, even the leader, has to keep running until the change is committed (§6; dissertation, §4.2.2).</source>
        <translation>通常是因为变更还没提交，那台服务器就被停掉了。没有收到新配置的服务器仍把它算在多数派的总数里。所以被移除的服务器，即使是领导者，也必须运行到变更提交为止（§6；博士论文 §4.2.2）。</translation>
    </message>
    <message>
        <source>S1 removed itself and stopped before S2 got the entry. S2 still needs the vote of S1.</source>
        <translation>S1 移除了自己，却在 S2 收到该条目之前就停止了。S2 仍然需要 S1 的选票。</translation>
    </message>
    <message>
        <source>Does the log grow for ever, and what are snapshots for?</source>
        <translation>日志会无限增长吗？快照有什么用？</translation>
    </message>
    <message>
        <source>Each server can replace its applied entries with a snapshot: the state, the configuration, and the index and term of the last entry. It decides that by itself, usually when its log reaches a certain size. A follower that needs deleted entries gets the leader&apos;s snapshot with InstallSnapshot (§7).</source>
        <translation>每台服务器都可以用快照取代已应用的条目，快照包含状态、配置以及最后一个条目的索引和任期。何时生成快照由它自己决定，通常是在日志达到一定大小时。需要已删除条目的跟随者会通过 InstallSnapshot 收到领导者的快照（§7）。</translation>
    </message>
    <message>
        <source>S1 has replaced four entries with a snapshot. S3 got this snapshot instead of the entries.</source>
        <translation>S1 用一个快照取代了四个条目。S3 收到的是这个快照，而不是那些条目。</translation>
    </message>
    <message>
        <source>What does a follower do with an outdated snapshot?</source>
        <translation>跟随者收到过期的快照时怎么做？</translation>
    </message>
    <message>
        <source>If its log has the snapshot&apos;s last entry, it keeps all entries after that one (§7, Figure 13). It must not move its state back to a snapshot that it has already passed. Only a snapshot that goes beyond its log, or conflicts with it, replaces the whole log.</source>
        <translation>如果它的日志里有快照的最后一个条目，就保留该条目之后的所有条目（§7、图 13）。它不能把状态退回到自己早已越过的快照。只有超出它的日志或与之冲突的快照，才会取代整份日志。</translation>
    </message>
    <message>
        <source>A copy of the snapshot with x=1 arrived late. S3 has kept entry 3 and the value 2.</source>
        <translation>含 x=1 的快照有一个副本迟到了。S3 保留了条目 3 和值 2。</translation>
    </message>
    <message>
        <source>How does Raft differ from Paxos?</source>
        <translation>Raft 和 Paxos 有什么区别？</translation>
    </message>
    <message>
        <source>Raft elects only a server that has all committed entries, and its log has no gaps. In Multi-Paxos any server can lead, and it first has to fetch the entries that it lacks. Flotilla cannot show Paxos: see §3 and §10 of the paper, and chapter 11 of the dissertation, https://github.com/ongardie/dissertation</source>
        <translation>Raft 只会选出持有全部已提交条目的服务器，而且日志没有空洞。在 Multi-Paxos 中任何服务器都能当领导者，但它得先取回自己缺少的条目。Flotilla 无法演示 Paxos，请看论文的 §3 和 §10，以及博士论文第 11 章：https://github.com/ongardie/dissertation</translation>
    </message>
    <message>
        <source>Does Raft tolerate servers that lie (Byzantine faults)?</source>
        <translation>Raft 能容忍说谎的服务器（拜占庭故障）吗？</translation>
    </message>
    <message>
        <source>No. Raft assumes that servers fail only by stopping, so one server that lies about its log or vote can break every guarantee (§2). Flotilla cannot show protocols that tolerate this: see Castro and Liskov, “Practical Byzantine Fault Tolerance”, OSDI 1999.</source>
        <translation>不能。Raft 假定服务器只会以停止的方式发生故障，所以只要有一台服务器谎报日志或投票，所有保证都可能被破坏（§2）。Flotilla 无法演示能容忍这类故障的协议，请看 Castro 和 Liskov 的“Practical Byzantine Fault Tolerance”（OSDI 1999）。</translation>
    </message>
    <message>
        <source>How does Raft differ from two-phase commit?</source>
        <translation>Raft 和两阶段提交有什么区别？</translation>
    </message>
    <message>
        <source>Raft keeps copies of the same data and needs a majority, while two-phase commit joins different data in one transaction and needs every participant. Large systems use both: one replicated group for each shard, and two-phase commit between the groups. Flotilla cannot show several groups: see §2.2 of the dissertation, https://github.com/ongardie/dissertation</source>
        <translation>Raft 维护同一份数据的多个副本，只需要多数派；两阶段提交把不同的数据纳入一个事务，需要所有参与者。大型系统两者都用：每个分片一个复制组，组与组之间用两阶段提交。Flotilla 无法演示多个组，请看博士论文 §2.2：https://github.com/ongardie/dissertation</translation>
    </message>
    <message>
        <source>the rule “%1” is off</source>
        <translation>规则“%1”已关闭</translation>
    </message>
    <message>
        <source>the rule “%1” is on</source>
        <translation>规则“%1”已启用</translation>
    </message>
    <message>
        <source>%1 is down</source>
        <translation>%1 已宕机</translation>
    </message>
    <message>
        <source>%1 is paused</source>
        <translation>%1 已暂停</translation>
    </message>
    <message>
        <source>%1 is running</source>
        <translation>%1 正在运行</translation>
    </message>
    <message>
        <source>all links of %1 are up</source>
        <translation>%1 的所有链路都正常</translation>
    </message>
    <message>
        <source>%1 has %2 of its links cut</source>
        <translation>%1 有 %2 条链路断开</translation>
    </message>
    <message>
        <source>%1 leads term %3</source>
        <translation>%1 是任期 %3 的领导者</translation>
    </message>
    <message>
        <source>%1 is a follower in term %3</source>
        <translation>%1 是任期 %3 的跟随者</translation>
    </message>
    <message>
        <source>%1 asks for votes in term %3</source>
        <translation>%1 在任期 %3 请求投票</translation>
    </message>
    <message>
        <source>the log of %1 ends at index %4 in term %5</source>
        <translation>%1 的日志结束于任期 %5 的索引 %4</translation>
    </message>
    <message>
        <source>the commitIndex of %1 is %6</source>
        <translation>%1 的 commitIndex 是 %6</translation>
    </message>
    <message>
        <source>In the lesson, %1. In your run, at %3 s, %2.</source>
        <translation>在课程中，%1。在你的运行中，%3 秒时，%2。</translation>
    </message>
    <message>
        <source>The lesson does not expect you to %1.</source>
        <translation>课程没有预料到你会%1。</translation>
    </message>
    <message>
        <source>Too much time has passed for the task.</source>
        <translation>时间过去太久，任务已无法完成。</translation>
    </message>
    <message>
        <source>How much randomness is enough? Now every timeout is exactly 150 ms, and the leader has crashed. One vote after the other is split.

Is that bad luck? The bars show how long 1,000 other runs from the same crash are without a leader.</source>
        <translation>多少随机性才够？现在每个超时都正好是 150 ms，而领导者已经崩溃。选票一次又一次被瓜分。

这是运气不好吗？柱状图显示，从同一次崩溃开始的另外 1,000 次运行各有多久没有领导者。</translation>
    </message>
    <message>
        <source>An election across a continent, one server down</source>
        <translation>横跨大陆的选举，一台服务器宕机</translation>
    </message>
    <message>
        <source>An election across a continent, two servers down</source>
        <translation>横跨大陆的选举，两台服务器宕机</translation>
    </message>
    <message>
        <source>Yes, if the election timeout is much longer than the round trips between the servers (§5.6). A commit takes one round trip from the leader to the nearest majority (§5.3). So one distant server of three does not slow writes while it follows and the other two are up. If it becomes the leader, every write waits for a long round trip.</source>
        <translation>能，只要选举超时远大于服务器之间的往返时间（§5.6）。一次提交需要领导者到最近的多数派往返一次（§5.3）。所以三台中有一台在远处时，只要它是跟随者且另外两台都在运行，就不会拖慢写入。如果它成了领导者，每次写入都要等一次漫长的往返。</translation>
    </message>
    <message>
        <source>S3 is 100 ms away and follows. S1 and S2 have committed x=1 before it has even arrived there.</source>
        <translation>S3 远在 100 毫秒之外，是跟随者。x=1 还没到达那里，S1 和 S2 就已经提交了它。</translation>
    </message>
    <message>
        <source>What are the three roles: follower, candidate and leader?</source>
        <translation>三种角色是什么：跟随者、候选者和领导者？</translation>
    </message>
    <message>
        <source>Every server starts as a follower, which only answers requests. When its election timer expires, it becomes a candidate and asks for votes (§5.1, Figure 4). As soon as a majority has voted for it, it is the leader: it takes the clients&apos; commands and sends them to the others (§5.2).</source>
        <translation>每台服务器启动时都是跟随者，只回复请求。选举计时器到期后，它成为候选者并请求投票（§5.1，图 4）。一旦多数派投票给它，它就是领导者：接收客户端的命令，并发给其他服务器（§5.2）。</translation>
    </message>
    <message>
        <source>S1 has won an election and leads, and S2 follows it. S3 is cut off, so it has become a candidate.</source>
        <translation>S1 赢得选举成为领导者，S2 跟随它。S3 被断开，所以成了候选者。</translation>
    </message>
    <message>
        <source>When does a leader or a candidate step down?</source>
        <translation>领导者或候选者什么时候退位？</translation>
    </message>
    <message>
        <source>What if the leader is only slow?</source>
        <translation>如果领导者只是很慢，会怎样？</translation>
    </message>
    <message>
        <source>Followers cannot tell a slow leader from a crashed one. While its heartbeats arrive within the election timeout, it stays the leader, and clients wait longer. Otherwise the others elect a new leader, and the old one steps down when it sees the higher term (§5.1, §5.2). No committed entry is lost either way (§5.6).</source>
        <translation>跟随者无法区分领导者是慢还是崩溃了。只要心跳在选举超时之内到达，它就仍是领导者，只是客户端要等得更久。否则其他服务器会选出新领导者，旧领导者看到更高的任期后退位（§5.1、§5.2）。两种情况下，已提交的条目都不会丢失（§5.6）。</translation>
    </message>
    <message>
        <source>S1 has stalled for longer than an election timeout, so the others have elected a new leader. S1 has then seen term 2, and has become a follower.</source>
        <translation>S1 停顿的时间超过了选举超时，所以其他服务器选出了新领导者。随后 S1 看到任期 2，成为跟随者。</translation>
    </message>
    <message>
        <source>When a request or a reply has a higher term than its own: it takes that term and becomes a follower (§5.1). A candidate also steps down for an AppendEntries of its own term, since another server has won (§5.2). A term has no time limit, but with check-quorum a leader also steps down when it reaches no majority (dissertation, §6.2).</source>
        <translation>当请求或回复的任期比自己的高时：它采用那个任期，并成为跟随者（§5.1）。候选者收到本任期的 AppendEntries 时也会退位，因为别的服务器已经获胜（§5.2）。任期没有时限，但启用多数派检查后，领导者联系不上多数派时也会退位（博士论文 §6.2）。</translation>
    </message>
    <message>
        <source>S1 was cut off and stayed the leader of term 1. It has stepped down at the first message of term 2.</source>
        <translation>S1 被断开后仍是任期 1 的领导者。收到任期 2 的第一条消息时，它退位了。</translation>
    </message>
    <message>
        <source>Why does Raft need a majority?</source>
        <translation>Raft 为什么需要多数派？</translation>
    </message>
    <message>
        <source>Any two majorities share a server. That server votes once per term, so a term has at most one leader (§5.2). It also rejects a candidate that lacks a committed entry, so the entry outlives its leader (§5.4.1). Smaller groups could decide apart from each other, and waiting for all servers would stop the cluster at the first crash.</source>
        <translation>任意两个多数派都有一台共同的服务器。它每个任期只投一票，所以一个任期最多有一个领导者（§5.2）。它还会拒绝缺少已提交条目的候选者，所以领导者更换后条目仍在（§5.4.1）。更小的群体可能各自做出决定，而等待所有服务器则会让集群在第一次崩溃时就停下。</translation>
    </message>
    <message>
        <source>S1, S2 and S3 committed x=1. S3 is in the remaining majority too: it rejected S4, won, and passed on the entry.</source>
        <translation>S1、S2 和 S3 提交了 x=1。S3 也在剩下的多数派中：它拒绝了 S4，赢得选举，并把该条目传了下去。</translation>
    </message>
    <message>
        <source>What are the index and the term of an entry?</source>
        <translation>条目的索引和任期是什么？</translation>
    </message>
    <message>
        <source>The index is the entry&apos;s position in the log, and the term is that of the leader that created it (§5.3). Indexes count from 1, so that 0 can mean “no entry”, and they go on across terms (Figure 2). Two logs can differ at an index, but index and term together identify one entry.</source>
        <translation>索引是条目在日志中的位置，任期是创建它的领导者的任期（§5.3）。索引从 1 开始，这样 0 可以表示“没有条目”，而且跨任期连续编号（图 2）。两份日志在同一索引处可能不同，但索引加任期能唯一确定一个条目。</translation>
    </message>
    <message>
        <source>Entries 1 and 2 are of term 1. The leader of term 2 has gone on with the indexes 3 and 4.</source>
        <translation>条目 1 和 2 属于任期 1。任期 2 的领导者接着使用了索引 3 和 4。</translation>
    </message>
    <message>
        <source>Why is an entry applied only after it is committed?</source>
        <translation>为什么条目提交之后才能应用？</translation>
    </message>
    <message>
        <source>Until it is committed, a later leader can replace the entry with another one (§5.3). A log can be repaired, but a state machine cannot take back a command whose result a client has seen. Waiting for the commit makes all servers apply the same commands in the same order (§5.4.3).</source>
        <translation>在提交之前，后来的领导者可以用别的条目替换它（§5.3）。日志可以修复，但客户端已经看到结果的命令，状态机无法撤回。等待提交使所有服务器按相同的顺序应用相同的命令（§5.4.3）。</translation>
    </message>
    <message>
        <source>S1 had “old” in its log, but did not apply it. The entry was replaced, and all servers have applied only “new”.</source>
        <translation>S1 的日志里有过“old”，但没有应用它。该条目被替换了，所有服务器都只应用了“new”。</translation>
    </message>
    <message>
        <source>Yes, but a follower that answers by itself may return an old value, since it can lag behind without knowing it. For a linearizable read, it first asks the leader for a read index, and waits until it has applied that entry (dissertation, §6.4). Flotilla&apos;s followers redirect reads, so the run shows only the lag.</source>
        <translation>可以，但跟随者自行回复时可能返回旧值，因为它可能落后而不自知。要做到线性一致读，它得先向领导者要一个读索引，并等到自己应用了该条目（博士论文 §6.4）。Flotilla 的跟随者会重定向读请求，所以这次运行只展示落后的情形。</translation>
    </message>
    <message>
        <source>Servers learn of a change at different times, so an old and a new majority could decide apart from each other. In joint consensus, each election and commit needs both majorities, which rules that out (§6). Changing one server at a time needs no joint consensus, since the two majorities overlap (dissertation, §4.1). But it is safe only if the leader first commits the previous change and an entry of its own term (the rule commitFirst).</source>
        <translation>各服务器得知变更的时间不同，所以旧配置和新配置的多数派可能各自做出决定。在联合共识中，每次选举和提交都同时需要两个多数派，从而排除了这种情况（§6）。每次只变更一台服务器则不需要联合共识，因为两个多数派有交集（博士论文 §4.1）。但只有领导者先提交了上一次变更和一个本任期的条目，这样做才安全（规则 commitFirst）。</translation>
    </message>
    <message>
        <source>The command “pay 5” is committed. The highlighted capsule with the tick is the reply of the leader to C1.</source>
        <translation>命令“pay 5”已提交。高亮的带勾胶囊是领导者给 C1 的回复。</translation>
    </message>
    <message>
        <source>Click “Faults”, then “Timing”, and set the election timeout to 1000 to 2000 ms. Then click the field at the top, type x=9 and press {key:Return}.</source>
        <translation>点击“故障”，再点击“时间参数”，把选举超时设为 1000 到 2000 ms。然后点击顶部的输入框，输入 x=9，再按 {key:Return}。</translation>
    </message>
    <message>
        <source>Candidate</source>
        <translation>候选者</translation>
    </message>
    <message>
        <source>Leader</source>
        <translation>领导者</translation>
    </message>
    <message>
        <source>Follower</source>
        <translation>跟随者</translation>
    </message>
    <message>
        <source>Every timeout becomes exactly 150 ms, and the leader crashes.</source>
        <translation>所有选举超时都改为正好 150 ms，领导者崩溃。</translation>
    </message>
    <message>
        <source>After each rejection the leader goes back one entry, until both logs match. Then it sends the rest. L uses an optional shortcut (§5.3): it jumps to the end of a shorter log (b, e), or before the conflicting term (f).</source>
        <translation>每被拒绝一次，领导者就回退一个条目，直到双方日志匹配，再发送其余条目。L 使用了可选的捷径（§5.3）：直接退到较短日志的末尾（b、e），或冲突的任期之前（f）。</translation>
    </message>
    <message>
        <source>The last replies arrive.</source>
        <translation>最后几条回复送达。</translation>
    </message>
    <message>
        <source>S5 crashes. S1 restarts, and S2 and S3 elect it for term 4.</source>
        <translation>S5 崩溃。S1 重启，由 S2 和 S3 选为任期 4 的领导者。</translation>
    </message>
    <message>
        <source>S5 has crashed. S1 was restarted and is the leader of term 4. The wall cuts it off from S4 and S5, but it has sent entry 2 to S3.

Now S1, S2 and S3 have the entry: three of five, a majority. But it stays dashed, because the leader does not commit it. The entry is of term 2, as its number and colour show, and S1 leads term 4.</source>
        <translation>S5 崩溃了。S1 重启后成为任期 4 的领导者。红墙把它与 S4、S5 隔开，但它已把条目 2 复制给了 S3。

现在 S1、S2 和 S3 都有这个条目，五台中有三台，已是多数派。但它仍是虚线，领导者没有提交它。从数字和颜色可以看出，条目属于任期 2，而 S1 的任期是 4。</translation>
    </message>
    <message>
        <source>The links are healed, and S5 restarts. Its first election fails.</source>
        <translation>链路修复，S5 重启。它的第一次选举失败。</translation>
    </message>
    <message>
        <source>S5 finds out where the other logs differ from its own.</source>
        <translation>S5 查出其他日志从哪里开始与自己的不同。</translation>
    </message>
    <message>
        <source>Will “pay 5” be applied twice?</source>
        <translation>“pay 5”会被应用两次吗？</translation>
    </message>
    <message>
        <source>The other two servers elect a leader.</source>
        <translation>另外两台服务器选出领导者。</translation>
    </message>
    <message>
        <source>Several crowns have the same colour: this term has several leaders. Each of them accepts commands, so their logs can get different entries with the same index and term. The guarantee Election Safety is violated.

The rule “One vote per term” prevents this.</source>
        <translation>几顶王冠颜色相同，说明同一任期有多个领导者。它们都接受命令，所以各自的日志里可能出现索引和任期相同、内容却不同的条目。这违反了“选举安全性”。

“每任期一票”这条规则防的就是这种情况。</translation>
    </message>
    <message>
        <source>The rule is enabled. All servers restart, and elect a leader.</source>
        <translation>规则已启用。所有服务器重启，并选出领导者。</translation>
    </message>
    <message>
        <source>C1 sends “pay 5”, and the leader commits it.</source>
        <translation>C1 发送“pay 5”，领导者将它提交。</translation>
    </message>
    <message>
        <source>The rule is enabled. S5 is cut off, and the others commit x=1 and x=2.</source>
        <translation>规则已启用。S5 被断开，其他服务器提交 x=1 和 x=2。</translation>
    </message>
    <message>
        <source>S1 and S2 commit a command without S3.</source>
        <translation>S1 和 S2 在没有 S3 的情况下提交一条命令。</translation>
    </message>
    <message>
        <source>S2 is elected, and S3 catches up.</source>
        <translation>S2 当选，S3 追上进度。</translation>
    </message>
    <message>
        <source>S2 and S3 elect a leader. There, C1 sets x to 2.</source>
        <translation>S2 和 S3 选出领导者。C1 在那一侧把 x 设为 2。</translation>
    </message>
    <message>
        <source>The rule is enabled, and S1 leads again. Reads now use a lease.</source>
        <translation>规则已启用，S1 重新成为领导者。读请求现在使用租约。</translation>
    </message>
    <message>
        <source>S4 and S5 start, and get the log. S3 appends the joint configuration.</source>
        <translation>S4 和 S5 启动并获得日志。S3 追加联合配置。</translation>
    </message>
    <message>
        <source>S3 catches up, and no further election follows.</source>
        <translation>S3 追上进度，此后不再有选举。</translation>
    </message>
    <message>
        <source>The link is healed, and S3 becomes the leader again.</source>
        <translation>链路修复，S3 重新成为领导者。</translation>
    </message>
    <message>
        <source>S1 asks again and again.</source>
        <translation>S1 一再询问。</translation>
    </message>
    <message>
        <source>S1 and S3 keep asking, and C1 keeps sending x=1.</source>
        <translation>S1 和 S3 不断询问，C1 不断发送 x=1。</translation>
    </message>
    <message>
        <source>The heartbeats have stopped, so a pre-vote succeeds.</source>
        <translation>心跳已停止，于是一次预投票成功。</translation>
    </message>
    <message>
        <source>The new leader commits x=1, and C1 gets its reply.</source>
        <translation>新领导者提交 x=1，C1 收到回复。</translation>
    </message>
    <message>
        <source>S1 restarts, is elected, and appends a no-op.</source>
        <translation>S1 重启、当选，并追加 no-op。</translation>
    </message>
    <message>
        <source>S1 is elected again, and all servers apply their logs.</source>
        <translation>S1 再次当选，所有服务器应用各自的日志。</translation>
    </message>
    <message>
        <source>S2 restarts with the lazy setting. S3 is paused and cut off.</source>
        <translation>S2 以延迟刷盘的设置重启。S3 被暂停并断开。</translation>
    </message>
    <message>
        <source>S1 and S2 commit x=2.</source>
        <translation>S1 和 S2 提交 x=2。</translation>
    </message>
    <message>
        <source>The disk of S1 recovers, and S1 becomes the leader again.</source>
        <translation>S1 的磁盘恢复正常，S1 重新成为领导者。</translation>
    </message>
    <message>
        <source>S2 now leads without “pay 5”, and its next entry would overwrite it. A test would fail only then, far from the cause.

To record your own Raft, read “Debug your own Raft” in the manual.</source>
        <translation>S2 现在是领导者，却没有“pay 5”，它的下一个条目会将其覆盖。测试要到那时才会失败，离起因已经很远。

要记录你自己的 Raft，请阅读手册中的“Debug your own Raft”。</translation>
    </message>
    <message>
        <source>S1 crashes again, and S5 is restarted. The last entry of S5 is of term 3, the last entries of the others are older. So S2, S3 and S4 vote for S5; the shape shows the first three votes. Then S5 replaces their entries with its own.

The entry “two” was on a majority of the servers and is now deleted. If S1 had committed it, a confirmed command would be lost.</source>
        <translation>S1 再次崩溃，S5 重启。S5 最后一个条目属于任期 3，比其他服务器的都新，所以 S2、S3 和 S4 都投票给它；色块标出的是最先到达的三票。S5 随后用自己的条目覆盖了它们的条目。

“two”曾经复制到多数派，现在却被删除了。假如 S1 当时提交了它，就会丢失一条已确认的命令。</translation>
    </message>
    <message>
        <source>The old leader resumes next. What is its role before it reads any message?</source>
        <translation>接下来旧领导者会恢复运行。在读到任何消息之前，它是什么角色？</translation>
    </message>
    <message>
        <source>Now all bars are past entry 2, and every server has applied it: x is 3 everywhere. All servers apply the same commands in the same order, so all reach the same values.</source>
        <translation>现在所有竖线都移到了条目 2 之后，每台服务器都应用了它，x 都是 3。所有服务器按相同的顺序应用相同的命令，所以结果也相同。</translation>
    </message>
    <message>
        <source>If all servers now waited equally long, the next vote would be split too. So each server chooses a new random election timeout between 150 and 300 ms. Watch the rings: one timer expires before the others.</source>
        <translation>如果大家再等同样长的时间，下一轮选票还会被瓜分。所以每台服务器都在 150 到 300 ms 之间重新随机选一个选举超时。看圆环：有一个计时器会先到期。</translation>
    </message>
    <message>
        <source>Three of five can elect a leader. No message of the new term reaches S2, so S2 has no reason to step down.</source>
        <translation>五台中的三台可以选出领导者。新任期的消息到不了 S2，所以 S2 没有理由退位。</translation>
    </message>
    <message>
        <source>S2 received the newer term and became a follower. The uncommitted entry on S1 and S2 was replaced by the entries of the new leader.

No confirmed command is lost: no client had received a reply for the replaced entry.</source>
        <translation>S2 看到更高的任期，变成跟随者。S1 和 S2 上未提交的条目被新领导者的条目覆盖。

已确认的命令一条也没丢：被覆盖的条目从未向任何客户端确认过。</translation>
    </message>
    <message>
        <source>After several crashes, the logs of the servers differ. This is Figure 7 of the Raft paper: L has just been elected leader of term 8. The number in an entry is its term.

Entries are missing on b. There are extra entries on d. On e and f, some entries are missing and others are wrong.</source>
        <translation>几次崩溃之后，各服务器的日志不同了。这是 Raft 论文的图 7：L 刚当选为任期 8 的领导者。条目里的数字是它的任期。

b 缺少条目，d 有多余的条目。e 和 f 既缺少一些条目，又有一些错误的条目。</translation>
    </message>
    <message>
        <source>A leader never changes its own log, it only appends to it. All other logs are changed to match the leader&apos;s log.

Its first messages name its last entry: entry 10 of term 6.</source>
        <translation>领导者的日志只追加，从不修改。其他服务器的日志都要向它看齐。

领导者的第一批消息会带上它的最后一个条目的位置：任期 6 的条目 10。</translation>
    </message>
    <message>
        <source>Now b has its missing entries, and e and f have replaced their wrong ones. On f, eight entries were deleted. None of them was committed, so no client had received a reply for them.</source>
        <translation>现在 b 补齐了缺少的条目，e 和 f 替换了错误的条目，f 删除了八个。这些条目都没有提交，也就从未向客户端确认过。</translation>
    </message>
    <message>
        <source>The new entry 11 conflicts with that of d, so d has deleted its entries 11 and 12. Now all logs are identical.

One check is enough for this: does the previous entry match? If two logs have one entry in common, all earlier entries are identical too.</source>
        <translation>新的条目 11 与 d 的冲突，所以 d 删除了它的条目 11 和 12。现在所有日志都一致了。

这只靠一项检查：前一个条目是否匹配？两份日志只要有一个条目相同，之前的条目就全都相同。</translation>
    </message>
    <message>
        <source>This is the same command again. The servers have applied it already. C1 tries another server, which will redirect it to the leader.</source>
        <translation>这还是同一条命令。服务器已经应用过它了。C1 换了一台服务器，它会把 C1 重定向到领导者。</translation>
    </message>
    <message>
        <source>The words “pay 5” could be a repetition or a second payment, so a request carries more than its text (§8).</source>
        <translation>仅凭“pay 5”这几个字无法区分重发和第二次付款，所以请求里不只有文本（§8）。</translation>
    </message>
    <message>
        <source>Each command has a serial number. For each client, the servers store the number and the result of the last applied command. So the leader recognises the repeated command and just sends the reply again.

Here the log has “pay 5” only once. Other implementations append it again, and skip it when they apply the log.</source>
        <translation>每条命令都带序列号。服务器为每个客户端记下最后应用的序列号和结果。领导者据此认出重复的命令，只把回复再发一遍。

这里的日志只有一条“pay 5”。其他实现会再追加一次，等应用日志时再跳过它。</translation>
    </message>
    <message>
        <source>C1 sent “pay 7” as the leader crashed. There is a new leader, and the command is applied exactly once, even if messages are lost.

Two rules ensure this: the client repeats a command until it gets a reply, and each command has a serial number.</source>
        <translation>领导者崩溃时，C1 发送了“pay 7”。即使换了领导者、丢了消息，这条命令也恰好应用一次。

这靠两条规则：客户端不断重试，直到收到回复；每条命令都带序列号。</translation>
    </message>
    <message>
        <source>S1 leads term 1. Next, the links of S3 fail, while S1 and S2 go on: two of three servers are a majority.

Watch the term of S3.</source>
        <translation>S1 是任期 1 的领导者。接下来 S3 的链路会中断，S1 和 S2 照常工作：三台中的两台就是多数派。

注意看 S3 的任期。</translation>
    </message>
    <message>
        <source>There was no leader until the election timer of another server expired. Until then, no client got a reply.

Next, S1 is updated and returns as a follower.</source>
        <translation>在另一台服务器选举超时之前，集群没有领导者，客户端都收不到回复。

接下来 S1 完成升级，以跟随者身份重新加入。</translation>
    </message>
    <message>
        <source>S1 has told S2 to take over. But now the network is divided, and only S3 receives the request of S2. The hollow diamond is the vote of S3. When it arrives, S2 has two of five.</source>
        <translation>S1 已通知 S2 接任，但这时发生了网络分区，只有 S3 收到 S2 的请求。空心菱形是 S3 的选票。它送达后，S2 就有五票中的两票。</translation>
    </message>
    <message>
        <source>S1, S4 and S5 have stored “pay 5”, so it is committed. But S2 leads a later term and does not have it. When the links are healed, S2 will overwrite it. The guarantee Leader Completeness is violated.

With the rule enabled, each vote counts once, and a transfer is as safe as any other election.</source>
        <translation>S1、S4 和 S5 都存储了“pay 5”，它已经提交。但 S2 是更高任期的领导者，却没有这个条目，链路修复后就会覆盖它。这违反了“领导者完整性”。

启用这条规则时，每张选票只计一次，领导权转移就和普通选举一样安全。</translation>
    </message>
    <message>
        <source>C2 has read x again. The log has not grown: entry 3 is the earlier read. S1 sent a heartbeat, and when a majority had answered, it sent the value.

Leave out the heartbeat to see what it is for.</source>
        <translation>C2 又读了一次 x。日志没有变长：条目 3 是先前那次读请求。S1 发出一次心跳，多数派回复后，它就发送了这个值。

省掉心跳，看看它有什么用。</translation>
    </message>
    <message>
        <source>The links of S1 are cut. The other two servers have elected a new leader, which has set x to 2. S1 does not know that: it still takes itself for the leader, and its value of x is still 1.</source>
        <translation>S1 的链路已断开。另外两台服务器选出了新领导者，它已把 x 设为 2。S1 毫不知情，仍以为自己是领导者，它的 x 还是 1。</translation>
    </message>
    <message>
        <source>S1 sent its snapshot in several parts. With the last part, S3 has the same values as the others, without having seen the entries.</source>
        <translation>S1 把快照分块发送。收到最后一块后，S3 的值就和其他服务器一样了，尽管它从未见过那些条目。</translation>
    </message>
    <message>
        <source>A snapshot may include only entries that are committed and applied, because no entry can be taken out of a snapshot.</source>
        <translation>快照只能包含已提交且已应用的条目，因为条目一旦并入快照就无法撤回。</translation>
    </message>
    <message>
        <source>S4 first got the log. Then S3 appended an entry with the old and the new voters. As long as it is in force, every decision needs two majorities: one of the old voters and one of the new ones. The stage draws a shape around each group, and counts both.

Press Next and see how the change ends.</source>
        <translation>S4 先追上了日志，然后 S3 追加了一个同时包含新旧投票者的条目。在它生效期间，每个决定都需要旧投票者和新投票者各自的多数派。两个多数派各有一个色块，画面上分别计数。

按“下一页”，看变更如何完成。</translation>
    </message>
    <message>
        <source>S4 is no longer a member, and it was stopped. A removed server gets no more heartbeats. If it kept running without knowing of its removal, it would start one election after another and depose each leader.</source>
        <translation>S4 已不是成员，并且已被停止。被移除的服务器不再收到心跳。如果它不知道自己已被移除而继续运行，就会一次又一次地发起选举，迫使每个领导者退位。</translation>
    </message>
    <message>
        <source>S4 and S5 are to join, but the network is divided before S1 and S2 get the entry with the new voters. Each server counts by its own log. For S3, S4 and S5 the voters are all five, and three are a majority.</source>
        <translation>S4 和 S5 要加入，但在 S1 和 S2 收到带有新投票者的条目之前，发生了网络分区。每台服务器都按自己的日志计数。对 S3、S4 和 S5 来说，五台都是投票者，三台就是多数派。</translation>
    </message>
    <message>
        <source>S1 received no heartbeats and started an election. S2 moved to the higher term and elected S1. S3 learned that term from S2.

Now S3 is the one without heartbeats. No write is committed during an election.</source>
        <translation>S1 收不到心跳，发起了选举。S2 进入更高的任期，并选举了 S1。S3 又从 S2 得知了这个任期。

现在轮到 S3 收不到心跳了。选举期间不会有写入被提交。</translation>
    </message>
    <message>
        <source>S4 stepped down, so S2 got no more heartbeats. There is a new leader, S2 itself, and x=1 is committed. Pre-vote and check-quorum belong together.

The example is constructed, and its links fail completely. Real faults come and go.

Source: “Raft does not Guarantee Liveness in the face of Network Faults”, Decentralized Thoughts, 12 December 2020, https://decentralizedthoughts.github.io/2020-12-12-raft-liveness-full-omission/</source>
        <translation>S4 退位了，于是 S2 不再收到心跳。现在有了新的领导者，正是 S2，x=1 已提交。预投票和多数派检查应当一起使用。

这个例子是构造出来的，其中的链路彻底断开。真实的故障时有时无。

来源：“Raft does not Guarantee Liveness in the face of Network Faults”，Decentralized Thoughts，2020 年 12 月 12 日，https://decentralizedthoughts.github.io/2020-12-12-raft-liveness-full-omission/</translation>
    </message>
    <message>
        <source>The no-op is committed, so the leader knows that entry 2 is committed too. C1 has read 2. Redis-Raft was corrected with a no-op too.

The model has one key and one crash. Jepsen used lists, and paused and killed processes at random.

Source: https://github.com/RedisLabs/redisraft/issues/19, with issue 18 and pull request 22.</source>
        <translation>no-op 已提交，所以领导者知道条目 2 也已提交。C1 读到了 2。Redis-Raft 也是用 no-op 修正的。

模型只有一个键和一次崩溃。Jepsen 使用的是列表，并随机暂停和终止进程。

来源：https://github.com/RedisLabs/redisraft/issues/19 ，以及 issue 18 和 pull request 22。</translation>
    </message>
    <message>
        <source>S1 and S2 have acknowledged x=2, and C1 has its reply. S3 has missed it. The older entries have been flushed meanwhile.

Now only S2 loses power. It restarts while S1 is slow to answer.</source>
        <translation>S1 和 S2 已确认 x=2，C1 也收到了回复。S3 错过了它。较早的条目在此期间已经刷盘。

现在只有 S2 断电。它重启时，S1 正好反应迟缓。</translation>
    </message>
    <message>
        <source>S2 alone loses data. Can x=2 be lost?</source>
        <translation>只有 S2 丢失数据。x=2 可能丢失吗？</translation>
    </message>
    <message>
        <source>A forgetful server and a lagging one have elected a leader. It will overwrite x=2 on S1. Click x=2 in leader_logs.db to see where it went.

With the rule enabled, the model always notices its damage. etcd noticed it only when the leader named a later entry, and a real disk may hide it.

Source: https://github.com/etcd-io/etcd/issues/15699</source>
        <translation>一台丢了数据的服务器和一台落后的服务器选出了领导者，它将覆盖 S1 上的 x=2。点击 leader_logs.db 中的 x=2，看看它去了哪里。

启用这条规则时，模型总能发现损坏。etcd 要等领导者提到更靠后的条目才会发现，而真实的磁盘可能悄悄损坏。

来源：https://github.com/etcd-io/etcd/issues/15699</translation>
    </message>
    <message>
        <source>S1 was stalled for 600 ms, but no timer expired, so S1 has stayed the leader. The price is a longer outage after a real crash.

In the model, every save of S1 stalls equally long. A real disk stalls now and then.

Source: https://github.com/etcd-io/etcd/issues/7970, with issue 13587.</source>
        <translation>S1 停顿了 600 ms，但没有计时器到期，所以它仍是领导者。代价是真正崩溃之后的中断时间更长。

在模型里，S1 的每次持久化都停顿同样长的时间。真实的磁盘只是偶尔停顿。

来源：https://github.com/etcd-io/etcd/issues/7970 ，以及 issue 13587。</translation>
    </message>
    <message>
        <source>There is a new leader in a new term. Its log has both commands.

A server votes only for a candidate whose log is at least as up-to-date as its own. That log&apos;s last entry has a later term, or the same term and no lower index. Each committed entry is on a majority of the servers, and a candidate needs the votes of a majority. So at least one voter has the entry. It rejects every candidate without it. Here all five have x=2. One shape shows the three copies that were counted for its commit, the other the voters.</source>
        <translation>新任期有了新领导者，两条命令都在它的日志里。

服务器只投票给日志至少和自己一样新的候选者：最后一个条目的任期更大，或任期相同而索引不更小。已提交的条目都在多数派上，而当选也需要多数派。所以投票者中至少有一个持有该条目，它会拒绝缺少该条目的候选者。这里五台都有 x=2。一个色块是提交时计入的三份副本，另一个是投票者。</translation>
    </message>
    <message>
        <source>With 150 ms of randomness, one server usually asks for votes before the next timer expires. The cluster on the stage got these timeouts only after six split votes, and its next election succeeded.

Click a bar to watch one of its runs.</source>
        <translation>有了 150 ms 的随机性，通常会有一台服务器在下一个计时器到期之前请求投票。画面上的集群在选票被瓜分六次之后才换成这样的超时，下一次选举就成功了。

点击一根柱子，观看其中的一次运行。</translation>
    </message>
    <message>
        <source>S3 was cut off all the time and needs the entries that S1 has deleted. They are still in leader_logs.db, but that is only a record for you. No server reads it.</source>
        <translation>S3 一直处于断开状态，它需要 S1 已经删除的那些条目。leader_logs.db 里还有它们，但那只是给你看的记录，没有服务器会读它。</translation>
    </message>
    <message>
        <source>The snapshot of S1 includes entry 6, which no other server has. A snapshot is always drawn solid, but this entry is not committed.

The next leader may put another command at that index, and S1 could not take its own back. So Flotilla already reports that State Machine Safety is violated.</source>
        <translation>S1 的快照里有条目 6，而其他服务器都没有它。快照总是画成实心的，但这个条目并未提交。

下一个领导者可能在那个索引放入另一条命令，而 S1 无法撤回自己的。所以 Flotilla 现在就报告违反了“状态机安全性”。</translation>
    </message>
    <message>
        <source>Send a command of your own: type y=7 and press {key:Return}.</source>
        <translation>发送一条你自己的命令：输入 y=7，按 {key:Return}。</translation>
    </message>
    <message>
        <source>Send a command to the leader: type y=1 and press {key:Return}.</source>
        <translation>向领导者发送一条命令：输入 y=1，按 {key:Return}。</translation>
    </message>
    <message>
        <source>Send S5 a command, which becomes an entry of its own term: type five and press {key:Return}.</source>
        <translation>向 S5 发送一条命令，它会成为本任期的条目：输入 five，按 {key:Return}。</translation>
    </message>
    <message>
        <source>The rule is enabled again, and S1 was made the leader. The earlier read still counts as a violation.

There is a third way, without any message. Followers now refuse to vote for the minimum election timeout after a heartbeat. If a majority answers one, S1 has a lease for that long, counted from when it sent the heartbeat. It answers reads at once, as it has just done for both clients.

The black ring around S1 shows what is left of the lease. Each heartbeat that a majority answers renews it.</source>
        <translation>规则已重新启用，S1 被重新推为领导者。先前那次读取仍记为一次违反。

还有第三种办法，不需要任何消息。现在，跟随者收到心跳后，在最短选举超时之内拒绝投票。如果多数派回复了一次心跳，S1 就持有这么长的租约，从它发出心跳时算起。它可以立即回复读请求，刚才对两个客户端就是这样做的。

S1 周围的黑色圆环表示租约还剩多久。每次得到多数派回复的心跳都会续约。</translation>
    </message>
    <message>
        <source>First the lease of S1 expired, since no majority renewed it. Only then was S2 elected, which can change x. S1 still took itself for the leader, but could answer no reads without a lease. Now it has stepped down, so its ring is an election timer again.

This needs clocks that run equally fast. If the clock of a server jumps, a lease may outlive its leader.</source>
        <translation>没有多数派为 S1 续约，所以它的租约先到期了。在那之后 S2 才当选，并且可以修改 x。S1 当时仍以为自己是领导者，但没有租约就不能回复读请求。现在它已经退位，所以它的圆环又是选举计时器了。

这要求各台服务器的时钟走得一样快。如果某台服务器的时钟跳变，租约可能比领导者的任期更长。</translation>
    </message>
    <message>
        <source>Now right-click the background and choose “Add a server”.</source>
        <translation>现在右键点击空白处，选择“添加服务器”。</translation>
    </message>
    <message>
        <source>Let all election timers expire at the same time: right-click the background and choose “Cause a split vote”.</source>
        <translation>让所有选举计时器同时到期：右键点击空白处，选择“造成选票瓜分”。</translation>
    </message>
    <message>
        <source>The second chart shows the same crash with 5 ms of randomness. A message takes longer than that, and a leader needs all three remaining votes. So most votes are still split. Each chart has its own scale of heights.</source>
        <translation>第二张图是同一次崩溃，这次有 5 ms 的随机性。一条消息的耗时比这更长，而领导者需要剩下的全部三张选票。所以选票多半仍会被瓜分。每张图的纵轴比例各不相同。</translation>
    </message>
    <message>
        <source>S1 did not just answer. It appended the read to its log and committed it, like any other command. This is safe, but each read costs an entry on every server.

There is a cheaper way. Next, it is switched on, and C2 reads again.</source>
        <translation>S1 没有直接回复，而是把读请求当作普通命令追加到日志并提交。这很安全，但每次读都要在每台服务器上写一个条目。

还有开销更小的办法。接下来启用它，C2 再读一次。</translation>
    </message>
    <message>
        <source>Here a follower deletes all entries after prevLogIndex, even if they match. Elect a leader that lacks a committed entry.</source>
        <translation>这里的跟随者会删除 prevLogIndex 之后的所有条目，即使它们是匹配的。选出一个缺少已提交条目的领导者。</translation>
    </message>
    <message>
        <source>Only the group of three has a majority. Any two majorities share a server, which votes only once per term. So a term has at most one leader (§5.2).</source>
        <translation>只有三台的那一组构成多数派。任意两个多数派都有一台共同的服务器，而它每个任期只投一票。所以一个任期最多有一个领导者（§5.2）。</translation>
    </message>
    <message>
        <source>Everywhere, but not confirmed</source>
        <translation>人人都有，却未确认</translation>
    </message>
    <message>
        <source>The leader goes back until the logs match, and the follower deletes everything after that place (§5.3).</source>
        <translation>领导者向前回退，直到两份日志匹配；跟随者删除该位置之后的所有内容（§5.3）。</translation>
    </message>
    <message>
        <source>L is the leader of term 8. Entries are missing on a and b, and there are extra entries on c and d. The logs of e and f lack entries of L, and have others in their place.</source>
        <translation>L 是任期 8 的领导者。a 和 b 缺少条目，c 和 d 有多余的条目。e 和 f 的日志缺少 L 的一些条目，那些位置上是别的条目。</translation>
    </message>
    <message>
        <source>The log of L ends with entry 10 of term 6. Next, its first heartbeats name that entry. A server rejects them if its entry 10 is missing or different.</source>
        <translation>L 的日志以任期 6 的条目 10 结尾。接下来，它的第一批心跳会指明这个条目。如果某台服务器的条目 10 缺失或不同，它就会拒绝心跳。</translation>
    </message>
    <message>
        <source>After a rejection, the leader goes back: to the end of a shorter log, or before the conflicting term. It repeats this until it finds an entry that both logs have.</source>
        <translation>被拒绝后，领导者会回退：退到较短日志的末尾，或退到冲突的任期之前。它重复这一步，直到找到两份日志都有的条目。</translation>
    </message>
    <message>
        <source>From there on, a, b, e and f now have the leader&apos;s entries.</source>
        <translation>从那里往后，a、b、e 和 f 现在都有了领导者的条目。</translation>
    </message>
    <message>
        <source>The logs of c and d match up to entry 10, and still have their extra entries. Next, L appends an entry, which replaces those.</source>
        <translation>c 和 d 的日志到条目 10 为止都一致，多余的条目也还在。接下来，L 追加一个条目，它会取代那些条目。</translation>
    </message>
    <message>
        <source>All five servers have entry 1, and there is no leader. Next, S1 is elected by S2, S3 and S4, and appends entry 2.</source>
        <translation>五台服务器都有条目 1，目前没有领导者。接下来，S1 由 S2、S3 和 S4 选出，并追加条目 2。</translation>
    </message>
    <message>
        <source>(a) S1 leads term 2, and has replicated entry 2 to S2 only. Next, S1 crashes, and S5 is elected by S3 and S4.</source>
        <translation>(a) S1 是任期 2 的领导者，只把条目 2 复制给了 S2。接下来，S1 崩溃，S5 由 S3 和 S4 选出。</translation>
    </message>
    <message>
        <source>(b) As the leader of term 3, S5 appended a different entry at index 2. Then it crashed. Next, S1 restarts, is elected in term 4, and continues to replicate its entry 2.</source>
        <translation>(b) S5 作为任期 3 的领导者，在索引 2 追加了另一个条目，然后崩溃了。接下来，S1 重启，在任期 4 当选，并继续复制它的条目 2。</translation>
    </message>
    <message>
        <source>(c) Entry 2 is now on S1, S2 and S3, a majority. But it is of term 2, and the leader is in term 4.</source>
        <translation>(c) 条目 2 现在已在 S1、S2 和 S3 上，构成多数派。但它属于任期 2，而领导者处于任期 4。</translation>
    </message>
    <message>
        <source>The log of S5 ends in term 3, those of S2 and S3 in term 2, and that of S4 in term 1. So all three can vote for S5. Next, S1 crashes, and S5 restarts and is elected.</source>
        <translation>S5 的日志以任期 3 结尾，S2 和 S3 的以任期 2 结尾，S4 的以任期 1 结尾。所以这三台都可以投票给 S5。接下来，S1 崩溃，S5 重启并当选。</translation>
    </message>
    <message>
        <source>(d) The entry of S5 has overwritten the entry that was on a majority. That entry was not committed, so no committed entry is lost.</source>
        <translation>(d) S5 的条目覆盖了曾在多数派上的那个条目。那个条目没有提交，所以没有丢失已提交的条目。</translation>
    </message>
    <message>
        <source>(c) Entry 2 is now on S1, S2 and S3. It is of term 2, so the leader of term 4 does not commit it.</source>
        <translation>(c) 条目 2 现在已在 S1、S2 和 S3 上。它属于任期 2，所以任期 4 的领导者不会提交它。</translation>
    </message>
    <message>
        <source>S1 has no entry of its own term, 4, yet. Next, it appends one, and replicates it to the same majority.</source>
        <translation>S1 还没有自己任期（任期 4）的条目。接下来，它追加一个，并复制给同一个多数派。</translation>
    </message>
    <message>
        <source>(e) The entry of term 4 is committed, and all earlier entries with it.</source>
        <translation>(e) 任期 4 的条目已提交，之前的所有条目也随之提交。</translation>
    </message>
    <message>
        <source>The log of S5 ends in term 3, so it is out of date. Next, S1 crashes, and S5 restarts and tries to be elected.</source>
        <translation>S5 的日志以任期 3 结尾，所以已经过时。接下来，S1 崩溃，S5 重启并尝试当选。</translation>
    </message>
    <message>
        <source>In term 5, S5 got no majority, since S2 and S3 refused their votes. S2 has all committed entries. Next, it is elected, and S5 becomes its follower.</source>
        <translation>S2 和 S3 拒绝投票，所以 S5 在任期 5 没有得到多数派。S2 拥有所有已提交的条目。接下来，S2 当选，S5 成为它的跟随者。</translation>
    </message>
    <message>
        <source>A leader is elected despite the bad network. Next, two clients submit commands. They repeat each command until they get a reply.</source>
        <translation>尽管网络很差，还是选出了领导者。接下来，两个客户端发送命令。它们会重发每条命令，直到收到回复。</translation>
    </message>
    <message>
        <source>All six commands are committed. Next, the network is healed.</source>
        <translation>六条命令都已提交。接下来，网络修复。</translation>
    </message>
    <message>
        <source>Five servers have just started. Next, they elect a leader, which commits a first command.</source>
        <translation>五台服务器刚刚启动。接下来，它们选出一个领导者，由它提交第一条命令。</translation>
    </message>
    <message>
        <source>S2 leads, and all servers have the command. Next, the network is partitioned. Then S2 can reach S1 only, but it does not know that.</source>
        <translation>S2 是领导者，所有服务器都有了这条命令。接下来，网络发生分区。那时 S2 只能联系到 S1，但它并不知道。</translation>
    </message>
    <message>
        <source>The new leader has committed a command, while the old leader could not commit its entry. Next, the network is healed. The old leader then receives the newer term, steps down and deletes that entry.</source>
        <translation>新领导者已提交一条命令，而旧领导者没能提交它的条目。接下来，网络修复。旧领导者随后收到更新的任期，退位并删除那个条目。</translation>
    </message>
    <message>
        <source>Four followers wait for a leader. Next, all their election timers are set to expire at the same time.</source>
        <translation>四个跟随者在等待领导者。接下来，它们的选举计时器被设为同时到期。</translation>
    </message>
    <message>
        <source>The votes of term 1 were split, and each server got a new random timeout. Next, one of them starts a new term first, and is elected.</source>
        <translation>任期 1 的选票被瓜分，每台服务器都得到了新的随机超时。接下来，其中一台率先开始新任期并当选。</translation>
    </message>
    <message>
        <source>Three servers have just started. Each is a follower and waits for messages of a leader. Next, the server whose election timer expires first becomes a candidate and asks for votes.</source>
        <translation>三台服务器刚刚启动。每台都是跟随者，等待领导者的消息。接下来，选举计时器最先到期的服务器成为候选者并请求投票。</translation>
    </message>
    <message>
        <source>S3 leads, and the client is idle. Next, the client sends a command to S1, which redirects it to the leader.</source>
        <translation>S3 是领导者，客户端空闲。接下来，客户端向 S1 发送一条命令，S1 把它重定向到领导者。</translation>
    </message>
    <message>
        <source>All three servers have the command. Next, the links of the leader are cut, and it gets one more entry.</source>
        <translation>三台服务器都有了这条命令。接下来，领导者的链路被断开，它又得到一个条目。</translation>
    </message>
    <message>
        <source>The leader is cut off, so it cannot replicate its new entry. Next, it crashes.</source>
        <translation>领导者被隔开了，所以无法复制它的新条目。接下来，它会崩溃。</translation>
    </message>
    <message>
        <source>S3 has crashed. The entry is still on its disk, but the state in its memory is lost. The other two servers are still a majority. Next, they receive no heartbeats and elect a new leader.</source>
        <translation>S3 已崩溃。那个条目还在它的磁盘上，但内存中的状态已丢失。另外两台服务器仍是多数派。接下来，它们收不到心跳，于是选出新的领导者。</translation>
    </message>
    <message>
        <source>There is a new leader, but the client does not know that. Next, it sends a command to the old leader, gets no reply, and tries another server.</source>
        <translation>已经有了新的领导者，但客户端并不知道。接下来，它向旧领导者发送命令，得不到回复，于是尝试另一台服务器。</translation>
    </message>
    <message>
        <source>The client has its answer, and remembers the new leader. Next, it sends another command straight there.</source>
        <translation>客户端得到了回复，并记住了新的领导者。接下来，它把另一条命令直接发到那里。</translation>
    </message>
    <message>
        <source>The old leader is still down, and has missed three entries. Next, it restarts as a follower, and then learns the newer term.</source>
        <translation>旧领导者仍在宕机，错过了三个条目。接下来，它以跟随者身份重启，然后得知更新的任期。</translation>
    </message>
    <message>
        <source>All three logs are equal. Next, all servers crash at the same time, and restart.</source>
        <translation>三份日志完全相同。接下来，所有服务器同时崩溃，然后重启。</translation>
    </message>
    <message>
        <source>All three servers have read their term, vote and log from disk. Next, they elect a leader again, and the client sends one more command.</source>
        <translation>三台服务器都已从磁盘读取各自的任期、投票和日志。接下来，它们再次选出领导者，客户端再发送一条命令。</translation>
    </message>
    <message>
        <source>When the leader knows that a majority has stored it, and it is of the leader&apos;s own term. This also commits all earlier entries (§5.3). The leader then applies the entry and replies to the client, without waiting for the other servers.</source>
        <translation>当领导者得知多数派已存储该条目，而且它属于领导者自己的任期时。这同时也提交了之前的所有条目（§5.3）。随后领导者应用该条目并回复客户端，不必等待其余的服务器。</translation>
    </message>
    <message>
        <source>The entry is safe. It is committed, so only a server that has it can be elected (§5.4.1). The new leader does not know that it was committed, and commits it again together with the first entry of its own term (§5.4.2).</source>
        <translation>该条目是安全的。它已提交，所以只有持有它的服务器才能当选（§5.4.1）。新领导者不知道它已提交，会在提交自己任期的第一个条目时把它一并提交（§5.4.2）。</translation>
    </message>
    <message>
        <source>The election timer of S3 has expired. S3 becomes a candidate: it starts term 1, votes for itself, and asks the other servers for their votes. The diamonds are these requests, called RequestVote. The dots in S3 count the votes that it has: so far only its own.

Terms are numbered periods of time. Each term begins with an election.</source>
        <translation>S3 的选举计时器到期，S3 成为候选者：进入任期 1，先投自己一票，再向其他服务器请求投票。图中的菱形就是这些请求，叫作 RequestVote。S3 里的圆点统计它得到的票：目前只有自己的一票。

任期是带编号的时间段，每个任期都从一次选举开始。</translation>
    </message>
    <message>
        <source>S3 has two of three votes, its own and that of S2. The outline shows that majority. So S3 becomes the leader of term 1. The leader is filled with the colour of its term and has a crown. It announces its win with short messages, called heartbeats. They are the pentagons.

No other server can win this term: two majorities always share at least one server, and that server has already voted.</source>
        <translation>S3 拿到了三票中的两票：自己的一票，加上S2 的一票。轮廓表示这个多数派。于是 S3 成为任期 1 的领导者。领导者用任期的颜色填满，并戴着王冠。它用叫作心跳的短消息宣布当选，也就是图中的五边形。

本任期不会再有别的服务器当选：任意两个多数派必有交集，而交集中的服务器已经投过票了。</translation>
    </message>
    <message>
        <source>The higher term is enough. S3 does not check whether the election was needed.</source>
        <translation>任期更高就够了。S3 不会检查这次选举是否必要。</translation>
    </message>
    <message>
        <source>The leader has appended the command to its log, the row with the crown, as entry 2. The small digit in the entry is the leader&apos;s term. The dashed outline means “not committed”: if this server fails now, the entry can be lost.

So the client gets no reply yet. First the leader sends the entry to all other servers.</source>
        <translation>领导者把命令追加到自己的日志（带王冠的那一行），成为条目 2。条目里的小数字是领导者的任期。虚线框表示“未提交”：这台服务器此时出故障，条目就可能丢失。

所以还不能回复客户端。领导者先把条目发给其他所有服务器。</translation>
    </message>
    <message>
        <source>The client received no reply from S2, so it tried a server on the other side. There, the new leader has committed x=2 with three of five servers.</source>
        <translation>客户端等不到 S2 的回复，就改发给另一侧的服务器。那一侧的新领导者凭五台中的三台提交了 x=2。</translation>
    </message>
    <message>
        <source>In the third lesson, a leader committed an entry of its own term once a majority had confirmed it. Why does the term matter? Figure 8 of the Raft paper shows it, with three crashes.

S1 is the leader of term 2. Its entry “two” is stored on S1 and S2 only.</source>
        <translation>在第 3 课里，领导者在多数派确认之后，提交了一个本任期的条目。任期为什么重要？Raft 论文的图 8 用三次崩溃演示了原因。

S1 是任期 2 的领导者，它的条目“two”只复制到了 S1 和 S2。</translation>
    </message>
    <message>
        <source>The entry is of an earlier term, so a majority is not enough.</source>
        <translation>该条目属于较早的任期，所以光有多数派还不够。</translation>
    </message>
    <message>
        <source>A majority has confirmed an entry of the leader&apos;s term 5, so all three entries are committed.

Normally a new leader does not wait for a client. It appends an empty entry of its own term first: the no-op that you have seen in other lessons.</source>
        <translation>多数派已确认领导者本任期（任期 5）的一个条目，所以三个条目都提交了。

新领导者通常不等客户端，一当选就追加一个本任期的空条目，也就是你在其他课里见过的 no-op。</translation>
    </message>
    <message>
        <source>C1 has read the balance again, and its card shows the answer. An acknowledged write is committed, so every new leader has it.</source>
        <translation>C1 再次读取了余额，结果显示在它的卡片上。已确认的写入都已提交，所以每个新领导者都有它。</translation>
    </message>
    <message>
        <source>S0 leads term 1. Since then the test drops all messages to S2, which the recording does not show. So “pay 5” is on S0 and S1 only. That is a majority, and the entry is of term 1. S0 has committed it, so it must never be lost.</source>
        <translation>S0 是任期 1 的领导者。此后测试丢弃了所有发往 S2 的消息，这在记录中看不到。所以“pay 5”只在 S0 和 S1 上。这已是多数派，而且条目属于任期 1。S0 已提交它，所以它绝不能丢失。</translation>
    </message>
    <message>
        <source>A majority has confirmed this entry of the leader&apos;s own term, so it is committed. The leader has written it to leader_logs.db.</source>
        <translation>多数派已确认这个属于领导者本任期的条目，所以它已提交。领导者已把它写入 leader_logs.db。</translation>
    </message>
    <message>
        <source>A follower that is asked takes the new term. It has one vote per term, for the first candidate that asks. The hollow diamond with the tick is a reply: the vote is granted.</source>
        <translation>被请求的跟随者会采用新任期。它每个任期只有一票，先到先得。带勾的空心菱形是回复，表示同意。</translation>
    </message>
    <message>
        <source>The heartbeats restart the election timers of the other servers, so they stay followers. Hollow pentagons are replies.

Now force a timer to expire.</source>
        <translation>心跳会重置其他服务器的选举计时器，所以它们一直是跟随者。空心的五边形是回复。

现在我们强行让一个计时器到期。</translation>
    </message>
    <message>
        <source>The server with the crown is the leader. It takes the commands of clients, the programs that use the cluster. The rings around the others are their election timers. A server whose timer expires starts an election.</source>
        <translation>戴王冠的服务器是领导者。它接收客户端的命令，客户端就是使用集群的程序。其他服务器外面的圆环是选举计时器。计时器到期的服务器会发起选举。</translation>
    </message>
    <message>
        <source>The leader sends a heartbeat to each server every 50 ms: the small filled pentagons. The hollow pentagons are the replies. Each heartbeat restarts the election timer of its receiver.

An election timeout is 150 to 300 ms. So a single lost heartbeat does no harm.</source>
        <translation>领导者每 50 ms 向每台服务器发送一次心跳，也就是实心的小五边形。空心的五边形是回复。心跳会重置接收方的选举计时器。

选举超时是 150 到 300 ms，所以只丢一个心跳没有关系。</translation>
    </message>
    <message>
        <source>No heartbeat arrived, so an election timer expired. There is a new leader in term 2. The other servers cannot know whether the old leader is paused or has crashed. Without heartbeats they elect a new one in both cases.

The old leader is still paused and still shows its crown. Messages pile up beside it, and a number such as +1 counts the hidden ones.</source>
        <translation>收不到心跳，一个选举计时器到期，任期 2 选出了新领导者。其他服务器分不清旧领导者是暂停还是崩溃，只要没有心跳，就会重新选举。

旧领导者还在暂停，王冠也还在。消息堆在它旁边，+1 这样的数字表示被遮住的条数。</translation>
    </message>
    <message>
        <source>The client C1 wants the servers to store a command: x=3. Only the leader accepts commands.

Each row is one server&apos;s list, its log. Entry 1, the no-op, is empty; the last page says why. A tick marks the last entry that a server has confirmed.</source>
        <translation>客户端 C1 想写入一条命令：x=3。只有领导者接受命令。

每一行是一台服务器的列表，叫作日志。条目 1 是空的，叫作 no-op，最后一页会说明原因。对勾标出每台服务器已确认的最后一个条目。</translation>
    </message>
    <message>
        <source>Each server writes the entry to its disk, and confirms it in a reply. When the leader gets the reply, that server&apos;s tick moves to entry 2. The leader needs three ticks there, with its own: three of five, a majority.</source>
        <translation>每台服务器先把条目落盘，再回复确认。领导者收到回复后，那台服务器的对勾就移到条目 2。领导者需要那里有三个对勾，包括自己的：五份里有三份，就是多数派。</translation>
    </message>
    <message>
        <source>Now the client gets its reply: done. Raft never loses a command that it has confirmed.

The followers do not know yet that the entry is committed: the last heartbeats left too early. The bar in each row shows how far that server knows: its commitIndex. The next heartbeat moves the bars.</source>
        <translation>现在客户端收到回复：完成。Raft 绝不会丢失已确认的命令。

跟随者还不知道条目已提交，因为上一批心跳发出得太早。每行的竖线是 commitIndex，表示这台服务器知道已提交到哪里。下一次心跳会推进这些竖线。</translation>
    </message>
    <message>
        <source>Three servers, a cluster, store the same list of commands, such as x=1. So no command is lost if one fails. They talk over a network, where a port is a server&apos;s address. They elect a leader, which decides the order of the commands.

Each server is a follower, and waits for a message from a leader. The ring around it is its election timer. Its length, the election timeout, is random, so that one timer expires first.

Press Next and watch the timers run down.</source>
        <translation>三台服务器组成一个集群，维护同一份命令列表，例如 x=1。这样即使一台出故障，命令也不会丢。它们通过网络通信，端口就是服务器的地址。它们选出一个领导者，由它决定命令的顺序。

每台服务器都是跟随者，在等领导者的消息。外面的圆环是选举计时器。它的时长叫选举超时，是随机的，所以总有一个先到期。

按“下一页”，看计时器走完。</translation>
    </message>
    <message>
        <source>It resumed as the leader of term 1, but only for an instant. It read a waiting RequestVote of term 2, became a follower, and voted.

So there can be two leaders for a short time, but never two in the same term. The old one does no harm, since servers refuse messages of an older term.</source>
        <translation>它以任期 1 的领导者身份恢复运行，但只持续了一瞬间。它读到一条早已在等它的任期 2 的 RequestVote，于是成为跟随者并投了票。

所以短时间内可以有两个领导者，但同一任期里绝不会有两个。旧领导者不会造成危害，因为服务器会拒绝较旧任期的消息。</translation>
    </message>
    <message>
        <source>The leader knows that a majority has this entry of its own term. So it is committed, and solid. It is never lost, because that majority elects only servers that have it.

The shape shows the three servers whose copies were counted first. The other replies are still on the way.

The leader applies the command: its value of x is 3. Flotilla lists commits in leader_logs.db, which is no part of Raft.</source>
        <translation>领导者得知多数派已有这个属于它自己任期的条目，因此提交，条目变为实心。它不会再丢失，因为这个多数派只会选出有这个条目的服务器。

色块表示最先统计到副本的三台服务器。其他回复还在路上。

领导者应用这条命令，它的 x 变成 3。Flotilla 把已提交的条目列在 leader_logs.db 中，这个文件不属于 Raft。</translation>
    </message>
    <message>
        <source>The leader appends each command, a majority confirms it, the leader commits it, and the client gets its reply.

In this way, a leader commits only entries of its own term; lesson 8 says why. But a commit includes all earlier entries. So each new leader appends a no-op, to commit whatever its predecessors have left.</source>
        <translation>领导者追加每条命令，多数派确认，领导者提交，客户端收到回复。

领导者只用这种方式提交自己任期的条目，第 8 课会说明原因。不过，一次提交也包含之前的所有条目。所以每个新领导者都追加一个 no-op，以提交前任留下的条目。</translation>
    </message>
</context>
<context>
    <name>LessonShelf</name>
    <message>
        <source>When it went wrong in production</source>
        <translation>生产环境中的事故</translation>
    </message>
    <message>
        <source>Other Rafts</source>
        <translation>其他 Raft 实现</translation>
    </message>
    <message>
        <source>Needs etcd installed</source>
        <translation>需要先安装 etcd</translation>
    </message>
    <message>
        <source>right-click</source>
        <translation>右键点击</translation>
    </message>
    <message>
        <source>long-press</source>
        <translation>长按</translation>
    </message>
    <message>
        <source>Right-click</source>
        <translation>右键点击</translation>
    </message>
    <message>
        <source>Long-press</source>
        <translation>长按</translation>
    </message>
</context>
<context>
    <name>LogPossibleCase</name>
    <message>
        <source>Can these logs exist at the same time?</source>
        <translation>这些日志能同时存在吗？</translation>
    </message>
    <message>
        <source>The picture shows the log and currentTerm of every server. Servers may have crashed, and messages may have been dropped. Can a correct Raft reach this state?</source>
        <translation>图中是每台服务器的日志和 currentTerm。服务器可能崩溃过，消息可能被丢弃过。正确的 Raft 能到达这个状态吗？</translation>
    </message>
    <message>
        <source>Yes</source>
        <translation>是</translation>
    </message>
    <message>
        <source>No: one server&apos;s terms are impossible on their own</source>
        <translation>否：某台服务器的任期本身就不可能</translation>
    </message>
    <message>
        <source>No: two logs contradict each other</source>
        <translation>否：两份日志互相矛盾</translation>
    </message>
    <message>
        <source>No: a leader lacked a committed entry</source>
        <translation>否：某个领导者缺少已提交的条目</translation>
    </message>
    <message>
        <source>Choose an answer.</source>
        <translation>请选择一个答案。</translation>
    </message>
    <message>
        <source>One rule is broken.</source>
        <translation>有一条规则被违反了。</translation>
    </message>
    <message>
        <source>That rule holds.</source>
        <translation>这条规则是成立的。</translation>
    </message>
    <message>
        <source>Check each server alone, then pairs of logs, then how each leader could get its votes.</source>
        <translation>先单独检查每台服务器，再两两比较日志，最后看每个领导者如何得到选票。</translation>
    </message>
    <message>
        <source>In each log the terms never fall, and none is above that server&apos;s currentTerm. Terms may be skipped (§5.1).</source>
        <translation>每份日志中的任期从不降低，也都不高于该服务器的 currentTerm。任期可以跳过（§5.1）。</translation>
    </message>
    <message>
        <source>Logs may differ at an index. They only have to agree up to their entries of a common term, and these logs do (§5.3).</source>
        <translation>日志在同一索引处可以不同。它们只需在共有任期的条目及其之前保持一致，这些日志正是如此（§5.3）。</translation>
    </message>
    <message>
        <source>Every entry on a majority is also in all logs that end in a later term (§5.4).</source>
        <translation>多数派上的每个条目，也都在所有以更晚任期结尾的日志中（§5.4）。</translation>
    </message>
    <message>
        <source>A run with crashes and dropped messages produces these logs.</source>
        <translation>一次有崩溃和消息丢弃的运行可以产生这些日志。</translation>
    </message>
    <message>
        <source>Watch a run that produces them</source>
        <translation>观看产生它们的运行</translation>
    </message>
    <message>
        <source>Suppose that %1, the leader of term %2, sends an entry of its term to %3.</source>
        <translation>假设任期 %2 的领导者 %1 向 %3 发送一个自己任期的条目。</translation>
    </message>
    <message>
        <source>%1 accepts it, but its state is not that of the question.</source>
        <translation>%1 接受了它，但结果与题目中的状态不同。</translation>
    </message>
    <message>
        <source>%1 rejects it.</source>
        <translation>%1 拒绝了它。</translation>
    </message>
    <message>
        <source>Watch %1 get that entry</source>
        <translation>观看 %1 收到该条目</translation>
    </message>
    <message>
        <source>This is the state before term %1. %2 starts an election.</source>
        <translation>这是任期 %1 之前的状态。%2 发起选举。</translation>
    </message>
    <message>
        <source>Entry %1 of term %2 is on a majority. So the leader of term %3 has it too: it has made one of the copies, or has the vote of a server with the entry. But %4 has an entry of term %3 without it (§5.4).</source>
        <translation>任期 %2 的条目 %1 存在于多数派上。所以任期 %3 的领导者也有它：要么某份副本是它复制的，要么它得到了持有该条目的服务器的选票。但 %4 有任期 %3 的条目，却没有这个条目（§5.4）。</translation>
    </message>
    <message>
        <source>Entry %1 of term %2 is on a majority, and %3 has a later term without it. But a later leader made some of the copies, so it was not committed in term %2 (§5.4.2, Figure 8).</source>
        <translation>任期 %2 的条目 %1 存在于多数派上，而 %3 有更晚的任期却没有它。但其中一些副本是后来的领导者复制的，所以它在任期 %2 内并未提交（§5.4.2，图 8）。</translation>
    </message>
</context>
<context>
    <name>Loss</name>
    <message>
        <source>%1 crashes, and restarts without its vote.</source>
        <translation>%1 崩溃，重启后丢失了自己的投票记录。</translation>
    </message>
    <message>
        <source>%1 crashes, and restarts without a vote, in the term of its last entry.</source>
        <translation>%1 崩溃，重启后没有投票记录，任期退回到它最后一个条目的任期。</translation>
    </message>
    <message>
        <source>%1 crashes, and restarts with an empty log.</source>
        <translation>%1 崩溃，重启后日志为空。</translation>
    </message>
    <message>
        <source>%1 crashes, and restarts with commitIndex 0.</source>
        <translation>%1 崩溃，重启后 commitIndex 为 0。</translation>
    </message>
    <message>
        <source>%1 crashes, and restarts with lastApplied 0 and an empty state machine.</source>
        <translation>%1 崩溃，重启后 lastApplied 为 0，状态机为空。</translation>
    </message>
    <message>
        <source>%1 crashes, and restarts as a follower, without matchIndex and nextIndex.</source>
        <translation>%1 崩溃，重启后成为跟随者，没有 matchIndex 和 nextIndex。</translation>
    </message>
    <message>
        <source>%1 has voted for %2 in term %3. After the restart it can vote again in that term, for %4.</source>
        <translation>%1 已在任期 %3 投票给 %2。重启后，它可以在该任期再投一票给 %4。</translation>
    </message>
    <message>
        <source>That gives %1 a majority, and the term has two leaders (§5.2).</source>
        <translation>这让 %1 得到多数票，于是该任期有两个领导者（§5.2）。</translation>
    </message>
    <message>
        <source>But %1 keep their votes and are a majority, so there is no second leader (§5.2).</source>
        <translation>但 %1 保留着各自的投票，并且构成多数派，所以不会有第二个领导者（§5.2）。</translation>
    </message>
    <message>
        <source>Then %1 starts an election.</source>
        <translation>然后 %1 发起选举。</translation>
    </message>
    <message>
        <source>Entry %1 is committed. Without the copy of %2, it is on %3 of %4 servers.</source>
        <translation>条目 %1 已提交。去掉 %2 的副本后，它存在于 %4 台服务器中的 %3 台上。</translation>
    </message>
    <message>
        <source>Now %1 can be elected without it, and overwrite it (§5.4).</source>
        <translation>现在没有它的 %1 能够当选，并覆盖它（§5.4）。</translation>
    </message>
    <message>
        <source>That is still a majority, which votes for no server without it (§5.4).</source>
        <translation>这仍是多数派，它们不会投票给没有该条目的服务器（§5.4）。</translation>
    </message>
    <message>
        <source>%1 is volatile state: every crash loses it (Figure 2).</source>
        <translation>%1 是易失状态：每次崩溃都会丢失它（图 2）。</translation>
    </message>
    <message>
        <source>Each new leader starts it at 0, and learns it from the followers&apos; replies.</source>
        <translation>每个新领导者都把它初始化为 0，再从跟随者的回复中得知它的值。</translation>
    </message>
    <message>
        <source>The log is still there. The leader&apos;s next message tells the server what is committed, and it applies those entries again.</source>
        <translation>日志还在。领导者的下一条消息会告诉该服务器哪些条目已提交，它会重新应用这些条目。</translation>
    </message>
    <message>
        <source>Watch %1 restart</source>
        <translation>观看 %1 重启</translation>
    </message>
    <message>
        <source>Now it appends an entry and replicates its log.</source>
        <translation>现在它追加一个条目，并复制自己的日志。</translation>
    </message>
    <message>
        <source>Meanwhile %1 restarts, which resets its commitIndex.</source>
        <translation>与此同时 %1 重启，其 commitIndex 被重置。</translation>
    </message>
    <message>
        <source>Entry %1 of term %2 is deleted from every log, although it was committed.</source>
        <translation>任期 %2 的条目 %1 虽然已经提交，却从所有日志中被删除了。</translation>
    </message>
</context>
<context>
    <name>Luck</name>
    <message>
        <source>Unlucky: %1 of %2 other runs were faster.</source>
        <translation>运气差：其他 %2 次运行中有 %1 次更快。</translation>
    </message>
    <message>
        <source>Usual so far: after %3, %1 of %2 other runs were still waiting too.</source>
        <translation>目前属于正常：%3 之后，其他 %2 次运行中有 %1 次也仍在等待。</translation>
    </message>
    <message>
        <source>Lucky: %1 of %2 other runs were slower.</source>
        <translation>运气好：其他 %2 次运行中有 %1 次更慢。</translation>
    </message>
    <message>
        <source>Usual: it is close to the median of %1 other runs.</source>
        <translation>正常：接近其他 %1 次运行的中位数。</translation>
    </message>
    <message>
        <source>Usual: %1 of %2 other runs were faster.</source>
        <translation>正常：其他 %2 次运行中有 %1 次更快。</translation>
    </message>
    <message>
        <source>In your run, the votes of term %1 were split.</source>
        <translation>在你的运行中，任期 %1 发生了选票瓜分。</translation>
    </message>
    <message>
        <source>In your run, %1 was refused in term %2, because its log was behind.</source>
        <translation>在你的运行中，%1 因日志落后在任期 %2 被拒绝。</translation>
    </message>
    <message>
        <source>In your run, messages of the election of term %1 were lost.</source>
        <translation>在你的运行中，任期 %1 的选举消息丢失了。</translation>
    </message>
    <message>
        <source>In your run, the votes of term %1 came too late.</source>
        <translation>在你的运行中，任期 %1 的选票来得太晚。</translation>
    </message>
    <message>
        <source>In your run, the votes were split in %1 terms.</source>
        <translation>在你的运行中，有 %1 个任期发生了选票瓜分。</translation>
    </message>
    <message>
        <source>In your run, there were elections in %1 terms.</source>
        <translation>在你的运行中，有 %1 个任期举行了选举。</translation>
    </message>
    <message>
        <source>In your run, %1 got no reply from %2 in time, and sent the command again.</source>
        <translation>在你的运行中，%1 没有及时收到 %2 的回复，于是重新发送了命令。</translation>
    </message>
    <message>
        <source>In your run, %1 first asked %2, which did not take the command.</source>
        <translation>在你的运行中，%1 先请求了 %2，而它没有接受这条命令。</translation>
    </message>
    <message>
        <source>No luck is involved: all %1 other runs took exactly as long.</source>
        <translation>与运气无关：其他 %1 次运行用时完全相同。</translation>
    </message>
    <message>
        <source>In your run, %1 could not get answers from a majority in term %2.</source>
        <translation>在你的运行中，%1 在任期 %2 无法得到多数派的回复。</translation>
    </message>
    <message>
        <source>In your run, a voter was down during the election of term %1.</source>
        <translation>在你的运行中，任期 %1 选举期间有投票者宕机。</translation>
    </message>
    <message>
        <source>In your run, the messages of term %1 were held.</source>
        <translation>在你的运行中，任期 %1 的消息被扣留。</translation>
    </message>
    <message>
        <source>In your run, the election that %2 won began after %1.</source>
        <translation>在你的运行中，%2 获胜的那次选举在 %1 后开始。</translation>
    </message>
    <message>
        <source>Your own action ended the wait: %1. The other runs repeat it after %2, if they still wait.</source>
        <translation>是你自己的操作结束了这次等待：%1。其他运行若仍在等待，也会在 %2 后重复该操作。</translation>
    </message>
    <message>
        <source>The other runs repeat your actions, such as this one, %2 into the wait: %1.</source>
        <translation>其他运行会重复你的操作，例如等待开始 %2 后的这一个：%1。</translation>
    </message>
    <message>
        <source>Usual: %1 of %2 other runs took about as long.</source>
        <translation>正常：其他 %2 次运行中有 %1 次用时相近。</translation>
    </message>
    <message>
        <source>In your run, slow saves held up the election of term %1.</source>
        <translation>在你的运行中，缓慢的持久化耽误了任期 %1 的选举。</translation>
    </message>
    <message>
        <source>%1 stepped down for term %2, which %3 had started.</source>
        <translation>%1 因任期 %2 而退位，该任期由 %3 发起。</translation>
    </message>
    <message>
        <source>%1 stepped down for the higher term %2.</source>
        <translation>%1 因更高的任期 %2 而退位。</translation>
    </message>
</context>
<context>
    <name>News</name>
    <message>
        <source>the housekeeping of etcd</source>
        <translation>etcd 的内部记录</translation>
    </message>
    <message>
        <source>It logs its version and its members&apos; addresses.</source>
        <translation>etcd 把自己的版本和成员地址写入日志。</translation>
    </message>
    <message>
        <source>%1 restarts.</source>
        <translation>%1 重启。</translation>
    </message>
    <message>
        <source>%1 crashes.</source>
        <translation>%1 崩溃。</translation>
    </message>
    <message>
        <source>%1 is elected leader of term %2.</source>
        <translation>%1 当选任期 %2 的领导者。</translation>
    </message>
    <message>
        <source>%1 starts an election for term %2.</source>
        <translation>%1 发起任期 %2 的选举。</translation>
    </message>
    <message>
        <source>%1 appends %2 to its log.</source>
        <translation>%1 把 %2 追加到日志。</translation>
    </message>
    <message>
        <source>%1 deletes %2.</source>
        <translation>%1 删除 %2。</translation>
    </message>
    <message>
        <source>%1 has caught up.</source>
        <translation>%1 已追上。</translation>
    </message>
    <message>
        <source>%1 stores %2.</source>
        <translation>%1 存储 %2。</translation>
    </message>
    <message>
        <source>%1 is committed</source>
        <translation>%1 已提交</translation>
    </message>
    <message>
        <source>%1 commands are committed, up to %2.</source>
        <translation>%1 条命令已提交，最后一条是 %2。</translation>
    </message>
    <message>
        <source>%1 gets the answer to %2.</source>
        <translation>%1 收到 %2 的回复。</translation>
    </message>
    <message>
        <source>%1 sends %2 to %3.</source>
        <translation>%1 向 %3 发送 %2。</translation>
    </message>
    <message>
        <source>%1 redirects %2 to %3.</source>
        <translation>%1 把 %2 重定向到 %3。</translation>
    </message>
    <message>
        <source>%1 sends %2 again, to %3.</source>
        <translation>%1 再次发送 %2，这次发给 %3。</translation>
    </message>
    <message>
        <source>%1 turns %2 away.</source>
        <translation>%1 回绝了 %2。</translation>
    </message>
    <message>
        <source>%1 does not append %2 again.</source>
        <translation>%1 不再重复追加 %2。</translation>
    </message>
    <message>
        <source>The value is %1.</source>
        <translation>值是 %1。</translation>
    </message>
    <message>
        <source>%1 gets no confirmation of %2.</source>
        <translation>%1 没有得到 %2 的确认。</translation>
    </message>
    <message>
        <source>Its request has failed or timed out.</source>
        <translation>它的请求失败或超时了。</translation>
    </message>
    <message>
        <source>The pre-vote has found a majority.</source>
        <translation>预投票得到了多数派的同意。</translation>
    </message>
    <message>
        <source>%1 asks whether it could win term %2.</source>
        <translation>%1 询问自己能否赢得任期 %2。</translation>
    </message>
    <message>
        <source>%1 ask whether they could win term %2.</source>
        <translation>%1 询问自己能否赢得任期 %2。</translation>
    </message>
    <message>
        <source>%1 start elections for term %2.</source>
        <translation>%1 发起任期 %2 的选举。</translation>
    </message>
    <message>
        <source>%1 would vote for %2.</source>
        <translation>%1 愿意投票给 %2。</translation>
    </message>
    <message>
        <source>That promises nothing: no term and no vote changes.</source>
        <translation>这不是承诺：任期和投票都不变。</translation>
    </message>
    <message>
        <source>Term %1 has begun.</source>
        <translation>任期 %1 已经开始。</translation>
    </message>
    <message>
        <source>A crash cannot undo a commit.</source>
        <translation>崩溃不会撤销提交。</translation>
    </message>
    <message>
        <source>%1, the leader,</source>
        <translation>领导者 %1</translation>
    </message>
    <message>
        <source>%1 crash.</source>
        <translation>%1 崩溃。</translation>
    </message>
    <message>
        <source>%1 loses power.</source>
        <translation>%1 断电。</translation>
    </message>
    <message>
        <source>%1 lose power.</source>
        <translation>%1 断电。</translation>
    </message>
    <message>
        <source>%1 is paused.</source>
        <translation>%1 暂停。</translation>
    </message>
    <message>
        <source>%1 are paused.</source>
        <translation>%1 暂停。</translation>
    </message>
    <message>
        <source>%1 starts.</source>
        <translation>%1 启动。</translation>
    </message>
    <message>
        <source>%1 start.</source>
        <translation>%1 启动。</translation>
    </message>
    <message>
        <source>%1 resumes.</source>
        <translation>%1 继续运行。</translation>
    </message>
    <message>
        <source>%1 resume.</source>
        <translation>%1 继续运行。</translation>
    </message>
    <message>
        <source>%1 restart.</source>
        <translation>%1 重启。</translation>
    </message>
    <message>
        <source>The network is divided: %1.</source>
        <translation>网络出现分区：%1。</translation>
    </message>
    <message>
        <source>%1 is cut</source>
        <translation>%1已断开</translation>
    </message>
    <message>
        <source>%1 is healed</source>
        <translation>%1已修复</translation>
    </message>
    <message>
        <source>You %1.</source>
        <translation>你%1。</translation>
    </message>
    <message>
        <source>It needs copies on %1 voters.</source>
        <translation>它需要在 %1 的投票者上有副本。</translation>
    </message>
    <message>
        <source>new entries</source>
        <translation>新条目</translation>
    </message>
    <message>
        <source>%1 store %2.</source>
        <translation>%1 存储 %2。</translation>
    </message>
    <message>
        <source>%1 raises its commitIndex to %2.</source>
        <translation>%1 把 commitIndex 提高到 %2。</translation>
    </message>
    <message>
        <source>%1 learns that %2 is committed.</source>
        <translation>%1 得知 %2 已提交。</translation>
    </message>
    <message>
        <source>%1 learn that %2 is committed.</source>
        <translation>%1 得知 %2 已提交。</translation>
    </message>
    <message>
        <source>%1 keeps %2.</source>
        <translation>%1 保留%2。</translation>
    </message>
    <message>
        <source>%1 rejects %2 as leader.</source>
        <translation>%1 不承认 %2 是领导者。</translation>
    </message>
    <message>
        <source>%1 reject %2 as leader.</source>
        <translation>%1 不承认 %2 是领导者。</translation>
    </message>
    <message>
        <source>a heartbeat from %1</source>
        <translation>来自 %1 的心跳</translation>
    </message>
    <message>
        <source>%1 refuses %2.</source>
        <translation>%1 拒绝%2。</translation>
    </message>
    <message>
        <source>%1 refuse %2.</source>
        <translation>%1 拒绝%2。</translation>
    </message>
    <message>
        <source>A heartbeat checks the log too.</source>
        <translation>心跳也会检查日志。</translation>
    </message>
    <message>
        <source>%1 goes back to entry %2 for %3.</source>
        <translation>%1 为 %3 回退到条目 %2。</translation>
    </message>
    <message>
        <source>%1 delete %2.</source>
        <translation>%1 删除 %2。</translation>
    </message>
    <message>
        <source>%1 have caught up.</source>
        <translation>%1 已追上。</translation>
    </message>
    <message>
        <source>%1 gives up the change of members.</source>
        <translation>%1 放弃成员变更。</translation>
    </message>
    <message>
        <source>the no-op</source>
        <translation>no-op</translation>
    </message>
    <message>
        <source>the joint configuration</source>
        <translation>联合配置</translation>
    </message>
    <message>
        <source>the new configuration</source>
        <translation>新配置</translation>
    </message>
    <message>
        <source>%1 servers</source>
        <translation>%1 台服务器</translation>
    </message>
    <message>
        <source>Why did %1 start an election?</source>
        <translation>%1 为什么发起选举？</translation>
    </message>
    <message>
        <source>Its election timer expired.</source>
        <translation>它的选举计时器到期了。</translation>
    </message>
    <message>
        <source>So it raises its term, votes for itself, and asks for votes.</source>
        <translation>于是它提高任期，投票给自己，并请求选票。</translation>
    </message>
    <message>
        <source>A majority is counted of all voters, running or not: %1.</source>
        <translation>多数派按全部投票者计算，无论是否在运行：%1。</translation>
    </message>
    <message>
        <source>Why did %1 say yes to %2?</source>
        <translation>%1 为什么同意 %2？</translation>
    </message>
    <message>
        <source>Why did %1 say no to %2?</source>
        <translation>%1 为什么拒绝 %2？</translation>
    </message>
    <message>
        <source>It has voted for no other server in that term.</source>
        <translation>它在该任期没有投给其他服务器。</translation>
    </message>
    <message>
        <source>The candidate&apos;s log is at least as up to date.</source>
        <translation>候选者的日志至少一样新。</translation>
    </message>
    <message>
        <source>The candidate&apos;s log is less up to date.</source>
        <translation>候选者的日志不够新。</translation>
    </message>
    <message>
        <source>The last term counts first, then the length.</source>
        <translation>先比较最后的任期，再比较长度。</translation>
    </message>
    <message>
        <source>lastLogTerm %1 against %2, lastLogIndex %3 against %4</source>
        <translation>lastLogTerm %1 对 %2，lastLogIndex %3 对 %4</translation>
    </message>
    <message>
        <source>So it refuses.</source>
        <translation>于是它拒绝。</translation>
    </message>
    <message>
        <source>So it saves its vote, and then replies.</source>
        <translation>于是它先持久化投票，再回复。</translation>
    </message>
    <message>
        <source>So it grants its vote.</source>
        <translation>于是它投出选票。</translation>
    </message>
    <message>
        <source>A granted vote restarts the election timer. A refused one does not.</source>
        <translation>投出选票会重置选举计时器，拒绝则不会。</translation>
    </message>
    <message>
        <source>Why was %1 elected?</source>
        <translation>%1 为什么当选？</translation>
    </message>
    <message>
        <source>The votes of a majority have arrived. It does not wait for the others.</source>
        <translation>多数派的选票已经到达。它不等其余的。</translation>
    </message>
    <message>
        <source>It leads term %1. For each follower, it guesses nextIndex, and knows nothing yet.</source>
        <translation>它领导任期 %1。对每个跟随者，它猜测 nextIndex，还没有任何确认。</translation>
    </message>
    <message>
        <source>It appends a no-op. Only the commit of an entry of its own term shows which older entries are committed.</source>
        <translation>它追加一个 no-op。只有提交本任期的条目，才能确定哪些较早的条目已提交。</translation>
    </message>
    <message>
        <source>Why did %1 become a follower?</source>
        <translation>%1 为什么成为跟随者？</translation>
    </message>
    <message>
        <source>It has seen a higher term.</source>
        <translation>它见到了更高的任期。</translation>
    </message>
    <message>
        <source>So it takes that term, and gives up its role.</source>
        <translation>于是它采用该任期，并放弃原来的角色。</translation>
    </message>
    <message>
        <source>Why did %1 append %2?</source>
        <translation>%1 为什么追加 %2？</translation>
    </message>
    <message>
        <source>It acts as leader.</source>
        <translation>它担任领导者。</translation>
    </message>
    <message>
        <source>So the entry gets the next index, and this term.</source>
        <translation>于是条目得到下一个索引和当前任期。</translation>
    </message>
    <message>
        <source>Why did %1 store %2?</source>
        <translation>%1 为什么存储 %2？</translation>
    </message>
    <message>
        <source>Its log fits the entry before.</source>
        <translation>它的日志与前一个条目吻合。</translation>
    </message>
    <message>
        <source>So it appends %1, and confirms.</source>
        <translation>于是它追加%1，并确认。</translation>
    </message>
    <message>
        <source>Why is %1 committed?</source>
        <translation>%1 为什么已提交？</translation>
    </message>
    <message>
        <source>%1 knows that a majority has entry %2 (matchIndex).</source>
        <translation>%1 知道多数派拥有条目 %2（matchIndex）。</translation>
    </message>
    <message>
        <source>Entry %1 is of the leader&apos;s own term.</source>
        <translation>条目 %1 属于领导者自己的任期。</translation>
    </message>
    <message>
        <source>Entry %1 is of an older term.</source>
        <translation>条目 %1 属于较早的任期。</translation>
    </message>
    <message>
        <source>That includes %1: entry %2, of the older term %3.</source>
        <translation>其中包括 %1：旧任期 %3 的条目 %2。</translation>
    </message>
    <message>
        <source>It commits that entry, and all before it.</source>
        <translation>它提交该条目及之前的所有条目。</translation>
    </message>
    <message>
        <source>Every later leader will have these entries, whichever servers crash.</source>
        <translation>无论哪些服务器崩溃，以后的领导者都会拥有这些条目。</translation>
    </message>
    <message>
        <source>Why can %1 apply %2?</source>
        <translation>%1 为什么可以应用 %2？</translation>
    </message>
    <message>
        <source>The leader&apos;s commitIndex is higher than its own.</source>
        <translation>领导者的 commitIndex 比它的高。</translation>
    </message>
    <message>
        <source>So it raises its commitIndex to %1.</source>
        <translation>于是它把 commitIndex 提高到 %1。</translation>
    </message>
    <message>
        <source>Its log ends at index %1.</source>
        <translation>它的日志在索引 %1 结束。</translation>
    </message>
    <message>
        <source>Its entry %1 has term %2.</source>
        <translation>它的条目 %1 属于任期 %2。</translation>
    </message>
    <message>
        <source>Why did %1 go back?</source>
        <translation>%1 为什么回退？</translation>
    </message>
    <message>
        <source>Why did %1 delete %2?</source>
        <translation>%1 为什么删除%2？</translation>
    </message>
    <message>
        <source>the leader&apos;s has term %1</source>
        <translation>领导者的条目属于任期 %1</translation>
    </message>
    <message>
        <source>So it deletes that entry and all after it, and takes the leader&apos;s.</source>
        <translation>于是它删除该条目及其后的所有条目，改用领导者的。</translation>
    </message>
    <message>
        <source>Why did %1 delete nothing?</source>
        <translation>%1 为什么什么都没删除？</translation>
    </message>
    <message>
        <source>No entry of the message conflicts with its log.</source>
        <translation>消息中没有条目与它的日志冲突。</translation>
    </message>
    <message>
        <source>the message ends at %1, the log at %2</source>
        <translation>消息在 %1 结束，日志在 %2 结束</translation>
    </message>
    <message>
        <source>So it keeps the later entries, which the leader may have counted.</source>
        <translation>于是它保留后面的条目，领导者可能已把它们计入。</translation>
    </message>
    <message>
        <source>Why did %1 not take the command?</source>
        <translation>%1 为什么不接受命令？</translation>
    </message>
    <message>
        <source>It is not the leader.</source>
        <translation>它不是领导者。</translation>
    </message>
    <message>
        <source>So it names the leader that it knows: %1.</source>
        <translation>于是它指出自己所知的领导者：%1。</translation>
    </message>
    <message>
        <source>It knows no leader that it could name.</source>
        <translation>它不知道谁是领导者。</translation>
    </message>
    <message>
        <source>The message&apos;s term is not older.</source>
        <translation>消息的任期不比它的旧。</translation>
    </message>
    <message>
        <source>The message&apos;s term is older.</source>
        <translation>消息的任期较旧。</translation>
    </message>
    <message>
        <source>AppendEntries, rule %1</source>
        <translation>AppendEntries，规则 %1</translation>
    </message>
    <message>
        <source>Why does %1 send heartbeats?</source>
        <translation>%1 为什么发送心跳？</translation>
    </message>
    <message>
        <source>So it sends AppendEntries even when idle, to prevent elections.</source>
        <translation>于是它空闲时也发送 AppendEntries，以免发生选举。</translation>
    </message>
    <message>
        <source>It also tells what is committed.</source>
        <translation>它还告知哪些条目已提交。</translation>
    </message>
    <message>
        <source>its vote of term %1</source>
        <translation>它在任期 %1 的投票</translation>
    </message>
    <message>
        <source>It has given its one vote of that term already.</source>
        <translation>它已经投出了该任期唯一的一票。</translation>
    </message>
    <message>
        <source>Raft never commits an older term&apos;s entry by counting its copies.</source>
        <translation>Raft 从不靠清点副本来提交较旧任期的条目。</translation>
    </message>
    <message>
        <source>Followers learn of a commit only by a later AppendEntries.</source>
        <translation>跟随者只能通过之后的 AppendEntries 得知提交。</translation>
    </message>
    <message>
        <source>Step on to see what the servers make of it.</source>
        <translation>继续单步，看看服务器如何应对。</translation>
    </message>
    <message>
        <source>The same outcome: %1.</source>
        <translation>结果相同的还有：%1。</translation>
    </message>
    <message>
        <source>%1 is stopped.</source>
        <translation>%1 被停止。</translation>
    </message>
    <message>
        <source>Entry %1 counts as committed, but no majority has it.</source>
        <translation>条目 %1 被视为已提交，但没有多数派拥有它。</translation>
    </message>
    <message>
        <source>Still acting as leader of an older term: %1.</source>
        <translation>仍以较早任期的领导者身份行事：%1。</translation>
    </message>
    <message>
        <source>A vote is saved before it is sent, so it outlasts a restart.</source>
        <translation>选票先持久化再发出，所以重启后依然有效。</translation>
    </message>
    <message>
        <source>Why does %1 not commit entry %2?</source>
        <translation>%1 为什么不提交条目 %2？</translation>
    </message>
    <message>
        <source>So it waits for an entry of its own term, whose commit includes it.</source>
        <translation>所以它等待一个本任期的条目，提交该条目时会一并提交它。</translation>
    </message>
    <message>
        <source>Copies alone cannot commit an older term&apos;s entry.</source>
        <translation>仅凭副本数不能提交旧任期的条目。</translation>
    </message>
    <message>
        <source>Only %1 can store that, which is no majority.</source>
        <translation>只有 %1 能存储，不构成多数派。</translation>
    </message>
    <message>
        <source>Old and new voters each need a majority.</source>
        <translation>新旧投票者各自都需要多数派。</translation>
    </message>
    <message>
        <source>It can still be lost.</source>
        <translation>它仍可能丢失。</translation>
    </message>
    <message>
        <source>%1 has sent it again after a loss.</source>
        <translation>消息丢失后，%1 重发了它。</translation>
    </message>
    <message>
        <source>%1 waits for confirmations.</source>
        <translation>%1 等待确认。</translation>
    </message>
    <message>
        <source>The voters are %1.</source>
        <translation>投票者是 %1。</translation>
    </message>
    <message>
        <source>An entry of term %1 commits the older ones too.</source>
        <translation>任期 %1 的条目连带提交了更早的条目。</translation>
    </message>
    <message>
        <source>A leader begins with this empty entry.</source>
        <translation>领导者以这个空条目开始。</translation>
    </message>
    <message>
        <source>%1 are enough, even with %2 down.</source>
        <translation>即使 %2 宕机，%1 也足够。</translation>
    </message>
    <message>
        <source>%1 confirmed it.</source>
        <translation>%1 已确认。</translation>
    </message>
    <message>
        <source>It is in leader_logs.db.</source>
        <translation>它已写入 leader_logs.db。</translation>
    </message>
    <message>
        <source>That index was committed before.</source>
        <translation>该索引此前已提交。</translation>
    </message>
    <message>
        <source>A later message from %1 says so.</source>
        <translation>%1 随后的消息告知了这一点。</translation>
    </message>
    <message>
        <source>A late message deletes nothing without a conflict.</source>
        <translation>没有冲突时，迟到的消息不会删除条目。</translation>
    </message>
    <message>
        <source>a message from %1</source>
        <translation>%1 的消息</translation>
    </message>
    <message>
        <source>Entry %1 is missing there.</source>
        <translation>那里缺少条目 %1。</translation>
    </message>
    <message>
        <source>Entry %1 has term %2 there, not %3.</source>
        <translation>那里条目 %1 的任期是 %2，而不是 %3。</translation>
    </message>
    <message>
        <source>Its nextIndex was only a guess.</source>
        <translation>它的 nextIndex 只是猜测。</translation>
    </message>
    <message>
        <source>A second copy is committed as entry %1.</source>
        <translation>另一份副本已作为条目 %1 提交。</translation>
    </message>
    <message>
        <source>%1 has an entry of term %2 there.</source>
        <translation>%1 在该处有任期 %2 的条目。</translation>
    </message>
    <message>
        <source>%1 has sent the missing %2.</source>
        <translation>%1 发来了缺少的%2。</translation>
    </message>
    <message>
        <source>%1 installs a snapshot from %2.</source>
        <translation>%1 安装来自 %2 的快照。</translation>
    </message>
    <message>
        <source>It stands for the entries up to %1.</source>
        <translation>它代表直到 %1 的条目。</translation>
    </message>
    <message>
        <source>%1 takes a snapshot up to entry %2.</source>
        <translation>%1 生成直到条目 %2 的快照。</translation>
    </message>
    <message>
        <source>%1 take snapshots up to entry %2.</source>
        <translation>%1 生成直到条目 %2 的快照。</translation>
    </message>
    <message>
        <source>The log can drop those entries.</source>
        <translation>日志可以丢弃这些条目。</translation>
    </message>
    <message>
        <source>Leaders now answer reads by lease.</source>
        <translation>领导者现在凭租约回答读请求。</translation>
    </message>
    <message>
        <source>Leaders now answer reads after a round of heartbeats.</source>
        <translation>领导者现在在一轮心跳之后回答读请求。</translation>
    </message>
    <message>
        <source>Leaders now answer reads through the log.</source>
        <translation>领导者现在通过日志回答读请求。</translation>
    </message>
    <message>
        <source>Saves now take %1.</source>
        <translation>持久化现在需要 %1。</translation>
    </message>
    <message>
        <source>A setting changes: %1.</source>
        <translation>设置有变：%1。</translation>
    </message>
    <message>
        <source>%1 is now %2.</source>
        <translation>%1现在是 %2。</translation>
    </message>
    <message>
        <source>That concerns %1.</source>
        <translation>这涉及 %1。</translation>
    </message>
    <message>
        <source>Other settings change too.</source>
        <translation>其他设置也有变化。</translation>
    </message>
    <message>
        <source>Election timers are set to expire together.</source>
        <translation>选举计时器被设为同时到期。</translation>
    </message>
    <message>
        <source>Election timers are set apart.</source>
        <translation>选举计时器被错开。</translation>
    </message>
    <message>
        <source>The cluster is brought to rest.</source>
        <translation>集群被带入稳定状态。</translation>
    </message>
    <message>
        <source>All clocks jump by %1.</source>
        <translation>所有时钟向前跳 %1。</translation>
    </message>
    <message>
        <source>Time jumps by %2 on %1.</source>
        <translation>%1 上的时间向前跳 %2。</translation>
    </message>
    <message>
        <source>A made-up %2 reaches %1.</source>
        <translation>一条伪造的 %2 到达 %1。</translation>
    </message>
    <message>
        <source>%1 saves its state.</source>
        <translation>%1 持久化它的状态。</translation>
    </message>
    <message>
        <source>Saved state is damaged on %1.</source>
        <translation>%1 上已持久化的状态损坏。</translation>
    </message>
    <message>
        <source>The leader is asked to change the members.</source>
        <translation>领导者被要求变更成员。</translation>
    </message>
    <message>
        <source>Messages now wait until they are delivered.</source>
        <translation>消息现在会一直等到被送达。</translation>
    </message>
    <message>
        <source>Messages now travel on their own.</source>
        <translation>消息现在自动传送。</translation>
    </message>
    <message>
        <source>Raft does not protect against that.</source>
        <translation>Raft 对此没有防护。</translation>
    </message>
    <message>
        <source>Every message is lost.</source>
        <translation>每条消息都会丢失。</translation>
    </message>
    <message>
        <source>It has applied nothing new.</source>
        <translation>它没有应用新的条目。</translation>
    </message>
    <message>
        <source>The answer is dropped.</source>
        <translation>回复被丢弃。</translation>
    </message>
    <message>
        <source>The client cannot know whether its command took effect.</source>
        <translation>客户端无法知道命令是否生效。</translation>
    </message>
    <message>
        <source>The vote of %1 is dropped.</source>
        <translation>%1 的选票被丢弃。</translation>
    </message>
    <message>
        <source>A vote counts only if it arrives.</source>
        <translation>选票送达才算数。</translation>
    </message>
    <message>
        <source>one message</source>
        <translation>一条消息</translation>
    </message>
    <message>
        <source>%1 messages</source>
        <translation>%1 条消息</translation>
    </message>
    <message>
        <source>%1 from %2</source>
        <translation>来自 %2 的%1</translation>
    </message>
    <message>
        <source>You drop %1.</source>
        <translation>你丢弃%1。</translation>
    </message>
    <message>
        <source>The network drops %1.</source>
        <translation>网络丢弃%1。</translation>
    </message>
    <message>
        <source>A leader sends unconfirmed entries again.</source>
        <translation>领导者会重发未确认的条目。</translation>
    </message>
    <message>
        <source>%1 lose a part of their state.</source>
        <translation>%1 丢失了部分状态。</translation>
    </message>
    <message>
        <source>%1 loses %2, not yet saved.</source>
        <translation>%1 丢失尚未持久化的%2。</translation>
    </message>
    <message>
        <source>%1 loses %2 with the disk&apos;s cache.</source>
        <translation>%1 随磁盘缓存丢失%2。</translation>
    </message>
    <message>
        <source>A rule is off: %1 loses %2.</source>
        <translation>一条规则已关闭：%1 丢失%2。</translation>
    </message>
    <message>
        <source>%1 loses %2.</source>
        <translation>%1 丢失%2。</translation>
    </message>
    <message>
        <source>A majority can work again.</source>
        <translation>多数派又可以工作了。</translation>
    </message>
    <message>
        <source>With %1 running, there is no majority.</source>
        <translation>只有 %1 在运行，不构成多数派。</translation>
    </message>
    <message>
        <source>%1 are stopped.</source>
        <translation>%1 被停止。</translation>
    </message>
    <message>
        <source>No reply comes from %1.</source>
        <translation>%1 没有回复。</translation>
    </message>
    <message>
        <source>Replies come from %1 again.</source>
        <translation>%1 又有回复了。</translation>
    </message>
    <message>
        <source>%1 cannot restart.</source>
        <translation>%1 无法重启。</translation>
    </message>
    <message>
        <source>The leader&apos;s log is copied to %1.</source>
        <translation>领导者的日志被复制到 %1。</translation>
    </message>
    <message>
        <source>%1 is not committed. The next leader&apos;s log decides.</source>
        <translation>%1 尚未提交，由下一任领导者的日志决定。</translation>
    </message>
    <message>
        <source>A majority can go on.</source>
        <translation>多数派可以继续工作。</translation>
    </message>
    <message>
        <source>The heartbeats stop.</source>
        <translation>心跳停止。</translation>
    </message>
    <message>
        <source>%1 is safe.</source>
        <translation>%1 是安全的。</translation>
    </message>
    <message>
        <source>With a damaged file, it could break a promise.</source>
        <translation>文件损坏后，它可能违背已作的确认。</translation>
    </message>
    <message>
        <source>The committed members do not include %1.</source>
        <translation>已提交的成员中没有 %1。</translation>
    </message>
    <message>
        <source>A paused server keeps its state, but handles nothing.</source>
        <translation>暂停的服务器保留状态，但不处理任何事件。</translation>
    </message>
    <message>
        <source>A new server waits until it is made a member.</source>
        <translation>新服务器要等到成为成员才参与。</translation>
    </message>
    <message>
        <source>Term, vote and log come from the disk.</source>
        <translation>任期、选票和日志从磁盘读回。</translation>
    </message>
    <message>
        <source>%1 is cut off.</source>
        <translation>%1 被隔离。</translation>
    </message>
    <message>
        <source>%1 links are cut</source>
        <translation>%1 条链路被断开</translation>
    </message>
    <message>
        <source>%1 links are healed</source>
        <translation>%1 条链路已修复</translation>
    </message>
    <message>
        <source>The leader %1 has no majority now.</source>
        <translation>领导者 %1 现在没有多数派。</translation>
    </message>
    <message>
        <source>The others are still a majority.</source>
        <translation>其余服务器仍是多数派。</translation>
    </message>
    <message>
        <source>%1 waits for a majority.</source>
        <translation>%1 在等待多数派。</translation>
    </message>
    <message>
        <source>%1 keeps sending %2.</source>
        <translation>%1 不断重发 %2。</translation>
    </message>
    <message>
        <source>%1 keeps trying.</source>
        <translation>%1 不断尝试。</translation>
    </message>
    <message>
        <source>No leader works yet.</source>
        <translation>还没有正常工作的领导者。</translation>
    </message>
    <message>
        <source>No answer came from %1 in time.</source>
        <translation>%1 的回复没有及时到达。</translation>
    </message>
    <message>
        <source>It ignores a redirect to %1, which it has tried.</source>
        <translation>它不理会指向 %1 的重定向，因为已经试过该服务器。</translation>
    </message>
    <message>
        <source>It cannot know that %1 is down.</source>
        <translation>它无法知道 %1 已宕机。</translation>
    </message>
    <message>
        <source>It cannot know that %1 is paused.</source>
        <translation>它无法知道 %1 已暂停。</translation>
    </message>
    <message>
        <source>It cannot know that nothing gets through.</source>
        <translation>它无法知道消息送不过去。</translation>
    </message>
    <message>
        <source>A client may ask any server.</source>
        <translation>客户端可以询问任何服务器。</translation>
    </message>
    <message>
        <source>It is handing its leadership over.</source>
        <translation>它正在转移领导权。</translation>
    </message>
    <message>
        <source>It knows no leader.</source>
        <translation>它不知道谁是领导者。</translation>
    </message>
    <message>
        <source>But %1 no longer leads.</source>
        <translation>但 %1 已不是领导者。</translation>
    </message>
    <message>
        <source>Only the leader takes commands.</source>
        <translation>只有领导者接受命令。</translation>
    </message>
    <message>
        <source>It knows the serial number.</source>
        <translation>它认得这个序列号。</translation>
    </message>
    <message>
        <source>%1 answers %2 at once.</source>
        <translation>%1 立即回答 %2。</translation>
    </message>
    <message>
        <source>Its lease says that it still leads.</source>
        <translation>租约表明它仍是领导者。</translation>
    </message>
    <message>
        <source>%1 lets %2 wait.</source>
        <translation>%1 让 %2 等待。</translation>
    </message>
    <message>
        <source>A majority must first answer its heartbeats.</source>
        <translation>多数派必须先回复它的心跳。</translation>
    </message>
    <message>
        <source>It must first commit an entry of its term.</source>
        <translation>它必须先提交本任期的条目。</translation>
    </message>
    <message>
        <source>That took %1.</source>
        <translation>用时 %1。</translation>
    </message>
    <message>
        <source>There is no value.</source>
        <translation>没有值。</translation>
    </message>
    <message>
        <source>The key had another value, and keeps it.</source>
        <translation>该键的值不同，保持不变。</translation>
    </message>
    <message>
        <source>it has forgotten its vote for %1</source>
        <translation>它忘记了投给 %1 的票</translation>
    </message>
    <message>
        <source>confirming comes before saving</source>
        <translation>先确认，后持久化</translation>
    </message>
    <message>
        <source>its file was damaged</source>
        <translation>它的文件已损坏</translation>
    </message>
    <message>
        <source>the log of %1 is behind</source>
        <translation>%1 的日志落后</translation>
    </message>
    <message>
        <source>it has voted for %1 already</source>
        <translation>它已经投票给 %1</translation>
    </message>
    <message>
        <source>it has counted no majority</source>
        <translation>它统计到的不是多数派</translation>
    </message>
    <message>
        <source>it has counted copies of the older term %2</source>
        <translation>它统计了旧任期 %2 的副本</translation>
    </message>
    <message>
        <source>it commits entry %3 without comparing it</source>
        <translation>它未经比较就提交条目 %3</translation>
    </message>
    <message>
        <source>its entry %3 differs from that of %1</source>
        <translation>它的条目 %3 与 %1 的不同</translation>
    </message>
    <message>
        <source>there was no conflict</source>
        <translation>并没有冲突</translation>
    </message>
    <message>
        <source>it confirms entry %3 without comparing it</source>
        <translation>它未经比较就确认条目 %3</translation>
    </message>
    <message>
        <source>it counts a reply of %1 from the older term %2</source>
        <translation>它计入了 %1 在旧任期 %2 的回复</translation>
    </message>
    <message>
        <source>the timeouts are not random</source>
        <translation>超时不是随机的</translation>
    </message>
    <message>
        <source>heartbeats do not restart the timer</source>
        <translation>心跳不会重置计时器</translation>
    </message>
    <message>
        <source>it appends no no-op</source>
        <translation>它不追加 no-op</translation>
    </message>
    <message>
        <source>it has this command as entry %3 already</source>
        <translation>这条命令已是它的条目 %3</translation>
    </message>
    <message>
        <source>it does not check that its value is current</source>
        <translation>它不检查自己的值是否最新</translation>
    </message>
    <message>
        <source>it counts the vote of %1 twice</source>
        <translation>它把 %1 的选票计了两次</translation>
    </message>
    <message>
        <source>entry %3 is not applied yet</source>
        <translation>条目 %3 尚未应用</translation>
    </message>
    <message>
        <source>it has no majority of the old voters</source>
        <translation>它没有旧投票者的多数派</translation>
    </message>
    <message>
        <source>it has committed nothing in its term</source>
        <translation>它在本任期还没有提交任何条目</translation>
    </message>
    <message>
        <source>A rule is off: %1.</source>
        <translation>一条规则已关闭：%1。</translation>
    </message>
    <message>
        <source>A rule is off on %2: %1.</source>
        <translation>%2 上一条规则已关闭：%1。</translation>
    </message>
    <message>
        <source>%1 accepts a message from %2.</source>
        <translation>%1 接受 %2 的消息。</translation>
    </message>
    <message>
        <source>No order of the calls explains the answers.</source>
        <translation>没有任何调用顺序能解释这些回复。</translation>
    </message>
    <message>
        <source>%1 was elected without all committed entries.</source>
        <translation>%1 当选时缺少已提交的条目。</translation>
    </message>
    <message>
        <source>%1 sent the message while it still led.</source>
        <translation>%1 发出这条消息时还是领导者。</translation>
    </message>
    <message>
        <source>The followers</source>
        <translation>各跟随者</translation>
    </message>
    <message>
        <source>That is no split brain. Voters in the new term refuse an older leader, so it cannot commit what it appends from now on.</source>
        <translation>这不是脑裂。新任期的投票者会拒绝旧领导者，所以它今后追加的条目无法提交。</translation>
    </message>
    <message>
        <source>%1 has refused a message.</source>
        <translation>%1 拒绝了一条消息。</translation>
    </message>
    <message>
        <source>So it guesses again. Only matchIndex was confirmed, and stays.</source>
        <translation>于是它重新猜测。只有 matchIndex 经过确认，保持不变。</translation>
    </message>
    <message>
        <source>What does the crash of %1 change?</source>
        <translation>%1 的崩溃改变了什么？</translation>
    </message>
    <message>
        <source>It keeps only what it has saved: term, vote, log and snapshot.</source>
        <translation>它只保留已持久化的内容：任期、选票、日志和快照。</translation>
    </message>
    <message>
        <source>Nobody tells the others. They notice only that messages stop.</source>
        <translation>没有人通知其他服务器。它们只会发现消息停止了。</translation>
    </message>
    <message>
        <source>Its own vote of term %1 was not saved in time.</source>
        <translation>它在任期 %1 投给自己的票没有及时持久化。</translation>
    </message>
    <message>
        <source>It does not know that it was removed.</source>
        <translation>它不知道自己已被移除。</translation>
    </message>
    <message>
        <source>In term %1, too many voted for %2.</source>
        <translation>任期 %1 中，投给 %2 的票太多。</translation>
    </message>
    <message>
        <source>In term %1, requests or votes were lost.</source>
        <translation>任期 %1 中，请求或选票丢失了。</translation>
    </message>
    <message>
        <source>In term %1, the vote of %3 for %2 was lost.</source>
        <translation>任期 %1 中，%3 投给 %2 的选票丢失了。</translation>
    </message>
    <message>
        <source>In term %1, the votes of %3 for %2 were lost.</source>
        <translation>任期 %1 中，%3 投给 %2 的选票都丢失了。</translation>
    </message>
    <message>
        <source>Each</source>
        <translation>其中每一台</translation>
    </message>
    <message>
        <source>In term %1, too few votes came in time.</source>
        <translation>任期 %1 中，及时到达的选票太少。</translation>
    </message>
    <message>
        <source>It reaches only %1 voters.</source>
        <translation>它只能联系到 %1 投票者。</translation>
    </message>
    <message>
        <source>None of them reaches a majority.</source>
        <translation>它们都联系不到多数派。</translation>
    </message>
    <message>
        <source>%1 has told it to take over.</source>
        <translation>%1 让它接任。</translation>
    </message>
    <message>
        <source>The votes of term %1 were split.</source>
        <translation>任期 %1 的选票被瓜分。</translation>
    </message>
    <message>
        <source>No heartbeat came for %1, although %2 runs.</source>
        <translation>%2 仍在运行，但已有 %1 没有心跳到达。</translation>
    </message>
    <message>
        <source>No heartbeat came for %1.</source>
        <translation>已有 %1 没有心跳到达。</translation>
    </message>
    <message>
        <source>Its timer has expired.</source>
        <translation>它的计时器已到期。</translation>
    </message>
    <message>
        <source>Their timers have expired.</source>
        <translation>它们的计时器已到期。</translation>
    </message>
    <message>
        <source>%1 refuses: it is in term %2 already.</source>
        <translation>%1 拒绝：它已在任期 %2。</translation>
    </message>
    <message>
        <source>%1 refuses: it has voted for itself.</source>
        <translation>%1 拒绝：它已投票给自己。</translation>
    </message>
    <message>
        <source>%1 refuses: it has voted for %2.</source>
        <translation>%1 拒绝：它已投票给 %2。</translation>
    </message>
    <message>
        <source>%1 ignores it while a leader may be at work.</source>
        <translation>可能仍有领导者在工作，所以 %1 不予理会。</translation>
    </message>
    <message>
        <source>For %1, %2 is no voter any more.</source>
        <translation>在 %1 看来，%2 已不是投票者。</translation>
    </message>
    <message>
        <source>%1 starts an election too.</source>
        <translation>%1 也发起了选举。</translation>
    </message>
    <message>
        <source>A later last term beats a longer log.</source>
        <translation>最后任期更新胜过日志更长。</translation>
    </message>
    <message>
        <source>The log of %1 ends in a later term.</source>
        <translation>%1 的日志以更新的任期结尾。</translation>
    </message>
    <message>
        <source>That changes no term and no vote.</source>
        <translation>这不改变任期和选票。</translation>
    </message>
    <message>
        <source>A server has one vote per term.</source>
        <translation>每台服务器每个任期只有一票。</translation>
    </message>
    <message>
        <source>%1 compete for the votes of term %2.</source>
        <translation>%1 争夺任期 %2 的选票。</translation>
    </message>
    <message>
        <source>%2 would get no vote from %1.</source>
        <translation>%2 将得不到 %1 的选票。</translation>
    </message>
    <message>
        <source>%2 gets no vote from %1.</source>
        <translation>%2 没有得到 %1 的选票。</translation>
    </message>
    <message>
        <source>The others</source>
        <translation>其他服务器</translation>
    </message>
    <message>
        <source>%1 in term %2</source>
        <translation>%1（任期 %2）</translation>
    </message>
    <message>
        <source>%1 votes for %2.</source>
        <translation>%1 投票给 %2。</translation>
    </message>
    <message>
        <source>%1 vote for %2.</source>
        <translation>%1 投票给 %2。</translation>
    </message>
    <message>
        <source>But by now no majority follows it.</source>
        <translation>但现在已没有多数派跟随它。</translation>
    </message>
    <message>
        <source>%1 still acts as leader of an older term.</source>
        <translation>%1 仍以旧任期的领导者自居。</translation>
    </message>
    <message>
        <source>That is %1 after the crash of %2.</source>
        <translation>这是 %2 崩溃 %1 之后。</translation>
    </message>
    <message>
        <source>No leader has worked for %1.</source>
        <translation>已有 %1 没有正常工作的领导者。</translation>
    </message>
    <message>
        <source>%1 votes are a majority.</source>
        <translation>%1 的选票构成多数派。</translation>
    </message>
    <message>
        <source>A message from %1 has the higher term %2.</source>
        <translation>%1 的消息带有更高的任期 %2。</translation>
    </message>
    <message>
        <source>%1 has won term %2.</source>
        <translation>%1 赢得了任期 %2。</translation>
    </message>
    <message>
        <source>It has handled too few answers in time.</source>
        <translation>它及时处理的回复太少。</translation>
    </message>
    <message>
        <source>No majority has answered it in time.</source>
        <translation>多数派没有及时回复它。</translation>
    </message>
    <message>
        <source>Its removal is committed.</source>
        <translation>它的移除已提交。</translation>
    </message>
    <message>
        <source>%1 steps down.</source>
        <translation>%1 退位。</translation>
    </message>
    <message>
        <source>%1 gives up.</source>
        <translation>%1 放弃。</translation>
    </message>
    <message>
        <source>%1 give up.</source>
        <translation>%1 放弃。</translation>
    </message>
    <message>
        <source>%1 begins to hand over to %2.</source>
        <translation>%1 开始向 %2 转移领导权。</translation>
    </message>
    <message>
        <source>%1 still has to win an election.</source>
        <translation>%1 仍需赢得选举。</translation>
    </message>
    <message>
        <source>%1 has given up the transfer.</source>
        <translation>%1 已放弃领导权转移。</translation>
    </message>
    <message>
        <source>%1 did not take over in time.</source>
        <translation>%1 没有及时接任。</translation>
    </message>
    <message>
        <source>%1 did not answer in time.</source>
        <translation>%1 没有及时回复。</translation>
    </message>
    <message>
        <source>All links are healed.</source>
        <translation>所有链路已修复。</translation>
    </message>
    <message>
        <source>Only the side of %1 has a majority.</source>
        <translation>只有 %1 这一侧有多数派。</translation>
    </message>
    <message>
        <source>%1 voters are too few.</source>
        <translation>%1 投票者太少。</translation>
    </message>
    <message>
        <source>But that reply is lost.</source>
        <translation>但这条回复丢失了。</translation>
    </message>
    <message>
        <source>In term %1, its log was behind.</source>
        <translation>任期 %1 中，它的日志落后。</translation>
    </message>
    <message>
        <source>But the vote of %1 is lost.</source>
        <translation>但 %1 的选票丢失了。</translation>
    </message>
    <message>
        <source>Saves now take %1, and block the server.</source>
        <translation>持久化现在需要 %1，并会阻塞服务器。</translation>
    </message>
    <message>
        <source>Now on: %1.</source>
        <translation>现已启用：%1。</translation>
    </message>
    <message>
        <source>Now off: %1.</source>
        <translation>现已关闭：%1。</translation>
    </message>
    <message>
        <source>The network settings stay as they are.</source>
        <translation>网络设置保持不变。</translation>
    </message>
    <message>
        <source>The disk settings stay as they are.</source>
        <translation>磁盘设置保持不变。</translation>
    </message>
    <message>
        <source>%1 steps down and stores %2.</source>
        <translation>%1 退位，并存储%2。</translation>
    </message>
    <message>
        <source>%1 steps down, since %2 has a higher term.</source>
        <translation>%2 的任期更高，%1 退位。</translation>
    </message>
    <message>
        <source>%1 steps down and votes for %2.</source>
        <translation>%1 退位，并投票给 %2。</translation>
    </message>
    <message>
        <source>%1 is no voter now, and steps down.</source>
        <translation>%1 不再是投票者，于是退位。</translation>
    </message>
    <message>
        <source>%1 steps down for %2 of term %3, and deletes %4.</source>
        <translation>%1 因任期 %3 的 %2 而退位，并删除 %4。</translation>
    </message>
    <message>
        <source>%1 deletes %2 and catches up.</source>
        <translation>%1 删除 %2，并追上了日志。</translation>
    </message>
    <message>
        <source>%1 delete %2 and catch up.</source>
        <translation>%1 删除 %2，并追上了日志。</translation>
    </message>
    <message>
        <source>It sends %1 to %2.</source>
        <translation>它向 %2 发送 %1。</translation>
    </message>
    <message>
        <source>In term %1, %2 did not vote for it.</source>
        <translation>任期 %1 中，%2 没有投票给它。</translation>
    </message>
    <message>
        <source>%1, a candidate,</source>
        <translation>候选者 %1</translation>
    </message>
    <message>
        <source>That ends its election.</source>
        <translation>它的选举就此结束。</translation>
    </message>
    <message>
        <source>That ends the election of %1.</source>
        <translation>%1 的选举就此结束。</translation>
    </message>
    <message>
        <source>No candidate has won yet.</source>
        <translation>还没有候选者获胜。</translation>
    </message>
    <message>
        <source>%1 keep trying.</source>
        <translation>%1 不断尝试。</translation>
    </message>
    <message>
        <source>But %1 still leads.</source>
        <translation>但 %1 仍是领导者。</translation>
    </message>
    <message>
        <source>A learner has no vote.</source>
        <translation>学习者没有投票权。</translation>
    </message>
    <message>
        <source>The voters stay the same.</source>
        <translation>投票者不变。</translation>
    </message>
    <message>
        <source>The %1 voters now include %2.</source>
        <translation>现在 %1 个投票者中包括 %2。</translation>
    </message>
    <message>
        <source>The %1 voters no longer include %2.</source>
        <translation>%1 个投票者中不再有 %2。</translation>
    </message>
    <message>
        <source>the entry for the learner %1</source>
        <translation>添加学习者 %1 的条目</translation>
    </message>
    <message>
        <source>the entry for the learners %1</source>
        <translation>添加学习者 %1 的条目</translation>
    </message>
    <message>
        <source>It refuses the message.</source>
        <translation>它拒绝了这条消息。</translation>
    </message>
    <message>
        <source>%1 alone cannot elect a leader.</source>
        <translation>仅凭 %1 无法选出领导者。</translation>
    </message>
    <message>
        <source>%1 appends the new one.</source>
        <translation>%1 追加新配置。</translation>
    </message>
    <message>
        <source>%1 steps down for a higher term, but gives %2 no vote.</source>
        <translation>%1 因更高的任期而退位，但不给 %2 投票。</translation>
    </message>
    <message>
        <source>%1 deletes %2 and catches up with %3.</source>
        <translation>%1 删除 %2，并追上了 %3。</translation>
    </message>
    <message>
        <source>%1 would each get votes in term %2.</source>
        <translation>%1 在任期 %2 都会得到选票。</translation>
    </message>
    <message>
        <source>%1 stays a learner.</source>
        <translation>%1 仍是学习者。</translation>
    </message>
    <message>
        <source>%1 stay learners.</source>
        <translation>%1 仍是学习者。</translation>
    </message>
    <message>
        <source>%1 steps down for the higher term %2, and deletes %3.</source>
        <translation>%1 因更高的任期 %2 退位，并删除 %3。</translation>
    </message>
    <message>
        <source>With that, a leader skips entries that Figure 2 would try one by one.</source>
        <translation>领导者据此跳过图 2 会逐个尝试的条目。</translation>
    </message>
    <message>
        <source>%1 has hinted that its term %2 begins at entry %3.</source>
        <translation>%1 提示：它的任期 %2 从条目 %3 开始。</translation>
    </message>
    <message>
        <source>%1 has hinted that its log is empty.</source>
        <translation>%1 提示：它的日志是空的。</translation>
    </message>
    <message>
        <source>%1 has hinted that its log ends at entry %2.</source>
        <translation>%1 提示：它的日志止于条目 %2。</translation>
    </message>
    <message>
        <source>Copies alone cannot commit an older term&apos;s entry, so it waits for a new one.</source>
        <translation>仅凭副本数不能提交旧任期的条目，所以它要等一个新条目。</translation>
    </message>
    <message>
        <source>Too many servers are down. Restart them.</source>
        <translation>宕机的服务器太多，请重启它们。</translation>
    </message>
    <message>
        <source>%1 has hinted at term %2, which ends at entry %3 in the leader&apos;s log.</source>
        <translation>%1 提示了任期 %2；在领导者的日志中，该任期到条目 %3 为止。</translation>
    </message>
    <message>
        <source>%1 is no member, so it gets no heartbeats. Pre-vote with check-quorum protects a leader from its elections.</source>
        <translation>%1 已不是成员，所以收不到心跳。预投票加上多数派检查，可以使领导者不受它的选举干扰。</translation>
    </message>
    <message>
        <source>None of them can get answers from a majority.</source>
        <translation>它们都无法得到多数派的回复。</translation>
    </message>
    <message>
        <source>%1 is down, and cannot send again.</source>
        <translation>%1 已宕机，无法重发。</translation>
    </message>
    <message>
        <source>That took %1, after %2 in the queue.</source>
        <translation>先排队 %2，之后用时 %1。</translation>
    </message>
    <message>
        <source>Requests get through, but too few answers can return.</source>
        <translation>请求能送达，但能返回的回复太少。</translation>
    </message>
    <message>
        <source>Its timeout is forced.</source>
        <translation>它的超时是强制触发的。</translation>
    </message>
    <message>
        <source>Their timeouts are forced.</source>
        <translation>它们的超时是强制触发的。</translation>
    </message>
    <message>
        <source>But by now no majority can answer it.</source>
        <translation>但此时已没有多数派能回复它。</translation>
    </message>
    <message>
        <source>It does not know yet that its last entry, of an older term, is committed.</source>
        <translation>它还不知道自己的最后一个条目（属于较早的任期）已提交。</translation>
    </message>
    <message>
        <source>Crash the non-member %1 to end its elections.</source>
        <translation>让非成员 %1 崩溃，即可结束它的选举。</translation>
    </message>
    <message>
        <source>%1 steps down and is saving %2.</source>
        <translation>%1 退位，正在持久化 %2。</translation>
    </message>
    <message>
        <source>No server can get answers from a majority now.</source>
        <translation>现在没有服务器能得到多数派的回复。</translation>
    </message>
    <message>
        <source>No majority can answer %1, but its heartbeats prevent an election.</source>
        <translation>没有多数派能回复 %1，但它的心跳阻止了选举。</translation>
    </message>
    <message>
        <source>%1 leads, but no majority can answer it.</source>
        <translation>%1 是领导者，但没有多数派能回复它。</translation>
    </message>
    <message>
        <source>The timeouts are equal, so the votes of term %1 were split.</source>
        <translation>选举超时都相同，所以任期 %1 的选票被瓜分。</translation>
    </message>
    <message>
        <source>A majority can store that, but only %1 can confirm it.</source>
        <translation>多数派可以存储它，但只有 %1 能确认。</translation>
    </message>
    <message>
        <source>%1 is saving %2.</source>
        <translation>%1 正在持久化 %2。</translation>
    </message>
    <message>
        <source>%1 are saving %2.</source>
        <translation>%1 正在持久化 %2。</translation>
    </message>
    <message>
        <source>%1 is still saving.</source>
        <translation>%1 仍在持久化。</translation>
    </message>
    <message>
        <source>%1 are still saving.</source>
        <translation>%1 仍在持久化。</translation>
    </message>
    <message>
        <source>%1 has sent the missing entries.</source>
        <translation>%1 已发来所有缺少的条目。</translation>
    </message>
    <message>
        <source>Why does %1 not know that entry %2 is committed?</source>
        <translation>为什么 %1 不知道条目 %2 已提交？</translation>
    </message>
    <message>
        <source>So it appends %1, and confirms when its save has ended.</source>
        <translation>所以它追加%1，并在持久化结束后确认。</translation>
    </message>
    <message>
        <source>Term %1 failed while messages were held.</source>
        <translation>任期 %1 的选举在消息被扣留期间失败。</translation>
    </message>
    <message>
        <source>Only servers with outdated logs reach a majority.</source>
        <translation>只有日志落后的服务器能联系到多数派。</translation>
    </message>
    <message>
        <source>No voter can get answers from a majority now.</source>
        <translation>现在没有投票者能得到多数派的回复。</translation>
    </message>
    <message>
        <source>No candidate can win.</source>
        <translation>没有候选者能够当选。</translation>
    </message>
    <message>
        <source>Learners do not count.</source>
        <translation>学习者不计入。</translation>
    </message>
    <message>
        <source>So is %1.</source>
        <translation>%1也已提交。</translation>
    </message>
    <message>
        <source>%1 gives up and follows %2.</source>
        <translation>%1 放弃竞选，跟随 %2。</translation>
    </message>
    <message>
        <source>%1 give up and follow %2.</source>
        <translation>%1 放弃竞选，跟随 %2。</translation>
    </message>
    <message>
        <source>%1 voters</source>
        <translation>%1 投票者</translation>
    </message>
    <message>
        <source>Requests and votes wait to be delivered.</source>
        <translation>请求和选票都在等待送达。</translation>
    </message>
    <message>
        <source>It was paused for %1, and handled no answers.</source>
        <translation>它被暂停了 %1，没有处理任何回复。</translation>
    </message>
    <message>
        <source>Its save blocked it for %1, so it handled no answers.</source>
        <translation>它被持久化阻塞了 %1，因此没有处理任何回复。</translation>
    </message>
    <message>
        <source>Its request of term %1 was lost while %2 was down.</source>
        <translation>它在任期 %1 的请求在 %2 宕机期间丢失了。</translation>
    </message>
    <message>
        <source>Its requests of term %1 were lost while %2 were down.</source>
        <translation>它在任期 %1 的请求在 %2 宕机期间都丢失了。</translation>
    </message>
    <message>
        <source>No heartbeat came for %1. %2 is blocked by its save.</source>
        <translation>已有 %1 没有收到心跳。%2 正被持久化阻塞。</translation>
    </message>
    <message>
        <source>%1 can store that. Old and new voters each need a majority.</source>
        <translation>%1 能存储它。新旧投票者各自都需要多数派。</translation>
    </message>
    <message>
        <source>But the votes of %1 are lost.</source>
        <translation>但 %1 的选票丢失了。</translation>
    </message>
    <message>
        <source>But its log is behind that of too many voters.</source>
        <translation>但它的日志落后于太多投票者。</translation>
    </message>
    <message>
        <source>%1 refuses: its own log is longer.</source>
        <translation>%1 拒绝：它自己的日志更长。</translation>
    </message>
    <message>
        <source>%1 refuses: its own log ends in a later term.</source>
        <translation>%1 拒绝：它自己的日志以更新的任期结尾。</translation>
    </message>
    <message>
        <source>%1 has not caught up in time.</source>
        <translation>%1 没有及时追上进度。</translation>
    </message>
    <message>
        <source>%1 keeps sending %2, which is committed already.</source>
        <translation>%1 不断重发 %2，而该命令已经提交。</translation>
    </message>
    <message>
        <source>%1 more tries follow.</source>
        <translation>还有 %1 次尝试。</translation>
    </message>
    <message>
        <source>That entry is not committed. %1 has one of term %2 there.</source>
        <translation>该条目未提交。%1 在该处有任期 %2 的条目。</translation>
    </message>
    <message>
        <source>Those are not committed. %1 has an entry of term %2 there.</source>
        <translation>这些条目未提交。%1 在该处有任期 %2 的条目。</translation>
    </message>
    <message>
        <source>%1 begins to receive a snapshot from %2.</source>
        <translation>%1 开始接收来自 %2 的快照。</translation>
    </message>
    <message>
        <source>It covers the log up to entry %1, and comes in chunks.</source>
        <translation>它涵盖直到条目 %1 的日志，分块传送。</translation>
    </message>
    <message>
        <source>%1 is saving a snapshot from %2.</source>
        <translation>%1 正在保存来自 %2 的快照。</translation>
    </message>
    <message>
        <source>It replaces the uncommitted %1.</source>
        <translation>它取代了未提交的%1。</translation>
    </message>
    <message>
        <source>%1 has saved the snapshot up to entry %2.</source>
        <translation>%1 已保存直到条目 %2 的快照。</translation>
    </message>
    <message>
        <source>One more try follows.</source>
        <translation>随后还有一次尝试。</translation>
    </message>
    <message>
        <source>It ignores a redirect to %1, where it has timed out twice.</source>
        <translation>它不理会指向 %1 的重定向，因为在那里已经超时两次。</translation>
    </message>
    <message>
        <source>The request is dropped.</source>
        <translation>请求被丢弃。</translation>
    </message>
    <message>
        <source>The client cannot know that.</source>
        <translation>客户端无从得知。</translation>
    </message>
    <message>
        <source>In term %1, %2 did not save in time.</source>
        <translation>任期 %1 中，%2 没有及时完成持久化。</translation>
    </message>
    <message>
        <source>%1 must save before it asks for votes.</source>
        <translation>%1 必须先持久化，才能请求投票。</translation>
    </message>
    <message>
        <source>%1 must save before they ask for votes.</source>
        <translation>%1 必须先持久化，才能请求投票。</translation>
    </message>
    <message>
        <source>%1 refuses: it saved its own vote before its restart.</source>
        <translation>%1 拒绝：它在重启前已把投给自己的票持久化。</translation>
    </message>
    <message>
        <source>%1 refuses: it saved its vote for %2 before its restart.</source>
        <translation>%1 拒绝：它在重启前已把投给 %2 的票持久化。</translation>
    </message>
    <message>
        <source>%1 must save its vote before sending it.</source>
        <translation>%1 必须先把选票持久化，才能发出。</translation>
    </message>
    <message>
        <source>%1 must save their votes before sending them.</source>
        <translation>%1 必须先把选票持久化，才能发出。</translation>
    </message>
    <message>
        <source>The vote of %1 was never sent.</source>
        <translation>%1 的选票从未发出。</translation>
    </message>
    <message>
        <source>The votes of %1 were never sent.</source>
        <translation>%1 的选票从未发出。</translation>
    </message>
    <message>
        <source>Its requests for votes were never sent.</source>
        <translation>它的投票请求从未发出。</translation>
    </message>
    <message>
        <source>Its vote for %1 was never sent.</source>
        <translation>它投给 %1 的票从未发出。</translation>
    </message>
    <message>
        <source>%1 leads, but %2 is blocked by its save.</source>
        <translation>%1 是领导者，但 %2 正被持久化阻塞。</translation>
    </message>
    <message>
        <source>%1 leads, but %2 are blocked by their saves.</source>
        <translation>%1 是领导者，但 %2 正被持久化阻塞。</translation>
    </message>
    <message>
        <source>So %1 learns that %2, of an older term, is committed too.</source>
        <translation>%1 由此得知，较早任期的 %2 也已提交。</translation>
    </message>
    <message>
        <source>%1 learns that it is removed from the voters.</source>
        <translation>%1 得知自己已被移出投票者。</translation>
    </message>
    <message>
        <source>%1 learn that they are removed from the voters.</source>
        <translation>%1 得知自己已被移出投票者。</translation>
    </message>
    <message>
        <source>one %1</source>
        <translation>一条 %1</translation>
    </message>
    <message>
        <source>%1 from %2 to %3</source>
        <translation>%2 发给 %3 的%1</translation>
    </message>
    <message>
        <source>Its messages are lost.</source>
        <translation>它的消息丢失了。</translation>
    </message>
    <message>
        <source>The messages of %1 are lost.</source>
        <translation>%1 的消息丢失了。</translation>
    </message>
    <message>
        <source>You duplicate %1.</source>
        <translation>你复制%1。</translation>
    </message>
    <message>
        <source>The network duplicates %1.</source>
        <translation>网络复制%1。</translation>
    </message>
    <message>
        <source>You delay %1 by %2.</source>
        <translation>你把%1延迟 %2。</translation>
    </message>
    <message>
        <source>The network delays %1 by %2.</source>
        <translation>网络把%1延迟 %2。</translation>
    </message>
    <message>
        <source>%1 stays a candidate for now.</source>
        <translation>%1 暂时仍是候选者。</translation>
    </message>
    <message>
        <source>A message from the leader %1 has arrived.</source>
        <translation>领导者 %1 的一条消息已到达。</translation>
    </message>
    <message>
        <source>each of %1</source>
        <translation>%1 各自</translation>
    </message>
    <message>
        <source>%1 has dropped further entries, up to %2, since it sent the last one.</source>
        <translation>发出上一个快照之后，%1 又丢弃了直到 %2 的条目。</translation>
    </message>
    <message>
        <source>%1 is still saving its own copy.</source>
        <translation>%1 仍在持久化自己的副本。</translation>
    </message>
    <message>
        <source>%1 confirmed it, without the leader&apos;s copy.</source>
        <translation>%1 已确认，其中不含领导者的副本。</translation>
    </message>
    <message>
        <source>A message from the former leader %1 has arrived.</source>
        <translation>前领导者 %1 的一条消息已到达。</translation>
    </message>
    <message>
        <source>%1 started this term. %2 only passed it on.</source>
        <translation>这个任期由 %1 发起，%2 只是转达。</translation>
    </message>
    <message>
        <source>The votes of term %1 were split while %2 was blocked.</source>
        <translation>%2 被阻塞期间，任期 %1 的选票被瓜分。</translation>
    </message>
    <message>
        <source>The votes of term %1 were split while %2 were blocked.</source>
        <translation>%2 被阻塞期间，任期 %1 的选票被瓜分。</translation>
    </message>
</context>
<context>
    <name>Notations</name>
    <message>
        <source>every number is a term</source>
        <translation>每个数字都是一个任期</translation>
    </message>
    <message>
        <source>the brackets may hold entries or logs. Write a line of terms for each server.</source>
        <translation>括号里可能是条目，也可能是日志。请为每台服务器写一行任期。</translation>
    </message>
    <message>
        <source>the first line has the indexes</source>
        <translation>第一行是索引</translation>
    </message>
    <message>
        <source>the first number is the server</source>
        <translation>第一个数字是服务器</translation>
    </message>
    <message>
        <source>every digit is a term</source>
        <translation>每一位数字都是一个任期</translation>
    </message>
    <message>
        <source>term</source>
        <translation>任期</translation>
    </message>
    <message>
        <source>index</source>
        <translation>索引</translation>
    </message>
    <message>
        <source>command</source>
        <translation>命令</translation>
    </message>
    <message>
        <source>an entry is (%1)</source>
        <translation>条目的形式是（%1）</translation>
    </message>
</context>
<context>
    <name>Notice</name>
    <message>
        <source>Undone: %1 commands.</source>
        <translation>已撤销：%1 条命令。</translation>
    </message>
    <message>
        <source>Fast forward</source>
        <translation>快进</translation>
    </message>
    <message>
        <source>Events lists the steps.</source>
        <translation>“事件”列出了这些步骤。</translation>
    </message>
    <message>
        <source>%1 → %2: %3 is lost.</source>
        <translation>%1 → %2：%3 丢失。</translation>
    </message>
    <message>
        <source>%1 → %2: %3 arrives.</source>
        <translation>%1 → %2：%3 到达。</translation>
    </message>
    <message>
        <source>%1 sends %2.</source>
        <translation>%1 发送 %2。</translation>
    </message>
    <message>
        <source>With Raft, servers agree on one log, even if some fail.</source>
        <translation>借助 Raft，即使部分服务器故障，各服务器也能就同一份日志达成一致。</translation>
    </message>
    <message>
        <source>First they elect a leader. Each ring is an election timer.</source>
        <translation>它们先选出领导者。每个圆环是一个选举计时器。</translation>
    </message>
    <message>
        <source>Undone: %1.</source>
        <translation>已撤销：%1。</translation>
    </message>
    <message>
        <source>The run is as it was before that action.</source>
        <translation>运行回到了该操作之前的状态。</translation>
    </message>
    <message>
        <source>With a given term or log, which need not come from a real run: %1.</source>
        <translation>任期或日志是给定的，未必来自真实的运行：%1。</translation>
    </message>
    <message>
        <source>Not among the voters at the start: %1.</source>
        <translation>开始时不是投票者：%1。</translation>
    </message>
    <message>
        <source>Leading at the start: %1.</source>
        <translation>开始时的领导者：%1。</translation>
    </message>
    <message>
        <source>Down at the start: %1.</source>
        <translation>开始时已停机：%1。</translation>
    </message>
    <message>
        <source>With cut links at the start: %1.</source>
        <translation>开始时有链路被切断：%1。</translation>
    </message>
    <message>
        <source>At the start, saving only on your request: %1.</source>
        <translation>开始时仅按你的请求保存：%1。</translation>
    </message>
    <message>
        <source>At the start, an elected leader appends no no-op on %1.</source>
        <translation>开始时，%1 当选领导者后不追加空操作。</translation>
    </message>
    <message>
        <source>At the start, a leader with a lease answers reads without asking others, on %1.</source>
        <translation>开始时，%1 作为持有租约的领导者，不询问其他服务器就回答读请求。</translation>
    </message>
    <message>
        <source>At the start, a leader answers reads after a round of heartbeats and without an entry, on %1.</source>
        <translation>开始时，%1 作为领导者在一轮心跳之后回答读请求，不写条目。</translation>
    </message>
    <message>
        <source>At the start, the rule “%1” is off on %2.</source>
        <translation>开始时，规则“%1”在 %2 上已关闭。</translation>
    </message>
    <message>
        <source>%1 waits at %2.</source>
        <translation>%1 在 %2 排队。</translation>
    </message>
    <message>
        <source>To send two at once, add a client (right-click), and select it.</source>
        <translation>要同时发送两条，请添加客户端（右键点击）并选中它。</translation>
    </message>
    <message>
        <source>%1 sends heartbeats.</source>
        <translation>%1 发送心跳。</translation>
    </message>
    <message>
        <source>%1 is asked for a snapshot.</source>
        <translation>%1 被要求生成快照。</translation>
    </message>
    <message>
        <source>The run goes on with other random values.</source>
        <translation>运行以另外的随机值继续。</translation>
    </message>
</context>
<context>
    <name>OpeningWords</name>
    <message>
        <source>Line %1, “%2”, has waited %3 s in vain.</source>
        <translation>第 %1 行“%2”等待了 %3 秒，条件仍未满足。</translation>
    </message>
    <message>
        <source>Lines %1 have failed (%2).</source>
        <translation>第 %1 行执行失败（%2）。</translation>
    </message>
    <message>
        <source>Line %1 has failed (%2).</source>
        <translation>第 %1 行执行失败（%2）。</translation>
    </message>
    <message>
        <source>Lines %1 are left out (%2).</source>
        <translation>第 %1 行已略过（%2）。</translation>
    </message>
    <message>
        <source>Line %1 is left out (%2).</source>
        <translation>第 %1 行已略过（%2）。</translation>
    </message>
    <message>
        <source>Further lines that have failed or are left out: %1.</source>
        <translation>其他执行失败或已略过的行：%1。</translation>
    </message>
    <message>
        <source>That is what “flotilla-cli explore” has found.</source>
        <translation>这正是“flotilla-cli explore”发现的问题。</translation>
    </message>
    <message>
        <source>The run is at its start. Play repeats it, up to %1.</source>
        <translation>运行位于起点。播放会重演它，直到 %1。</translation>
    </message>
    <message>
        <source>Go to its end</source>
        <translation>跳到末尾</translation>
    </message>
    <message>
        <source>The run is open at %1. The timeline has all of it.</source>
        <translation>运行已在 %1 处打开。时间线上有它的全部内容。</translation>
    </message>
    <message>
        <source>First bookmark</source>
        <translation>第一个书签</translation>
    </message>
    <message>
        <source>Branch %1: %2</source>
        <translation>分支 %1：%2</translation>
    </message>
    <message>
        <source>A marked line is left out (%1).</source>
        <translation>略去了一个带标记的行（%1）。</translation>
    </message>
    <message>
        <source>Branch %1 is left out (%2).</source>
        <translation>略去了分支 %1（%2）。</translation>
    </message>
    <message>
        <source>Further branches that are left out: %1.</source>
        <translation>其他被略去的分支：%1。</translation>
    </message>
    <message>
        <source>The run is open at %1, in “%2”. It has %3 branches.</source>
        <translation>运行已在 %1 处打开，位于“%2”。它有 %3 个分支。</translation>
    </message>
</context>
<context>
    <name>Orders</name>
    <message>
        <source>crash all servers; crash all; crash everything; crash the cluster; stop all servers</source>
        <translation>崩溃所有服务器; 让所有服务器崩溃; crash all servers</translation>
    </message>
    <message>
        <source>make server the leader; transfer leadership to server; elect server</source>
        <translation>让 server 成为领导者; 转移领导权给 server; make server the leader</translation>
    </message>
    <message>
        <source>slow server; slow down server; make server slow</source>
        <translation>慢服务器; 让 server 变慢; slow server</translation>
    </message>
    <message>
        <source>remove server</source>
        <translation>移除服务器; remove server</translation>
    </message>
    <message>
        <source>share colleague coworker friend email PowerPoint ppt pptx Keynote</source>
        <extracomment>Each of these words asks for sharing. Keep the English words too.</extracomment>
        <translation>分享 同事 朋友 邮件 share colleague coworker friend email PowerPoint ppt pptx Keynote</translation>
    </message>
    <message>
        <source>send show export save run story talk slides presentation link file students class</source>
        <extracomment>These words may accompany one that asks for sharing. Keep the English words too.</extracomment>
        <translation>发给同事 发送给同事 分享给同事 发给朋友 分享给朋友 分享给学生 分享运行 分享链接 导出 幻灯片 send show export save run story talk slides presentation link file students class</translation>
    </message>
    <message>
        <source>rename server; name server; change server name; change name of server</source>
        <translation>重命名服务器; 给服务器改名; rename server; name server; change server name; change name of server</translation>
    </message>
</context>
<context>
    <name>OwnCase</name>
    <message>
        <source>a log in an assignment can have at most %1 entries; shorten them</source>
        <translation>作业中的日志最多有 %1 个条目；请缩短日志</translation>
    </message>
    <message>
        <source>these logs cannot exist; correct them, or ask log-possible. %1</source>
        <translation>这些日志不可能存在；请改正，或改问 log-possible。%1</translation>
    </message>
    <message>
        <source>name an entry of these logs by its index and term, such as: entry=2/3</source>
        <translation>请用索引和任期指定这些日志中的一个条目，例如：entry=2/3</translation>
    </message>
    <message>
        <source>Flotilla cannot decide the answer; give the servers&apos; terms, or fewer entries</source>
        <translation>Flotilla 无法判定答案；请给出服务器的任期，或减少条目</translation>
    </message>
    <message>
        <source>These are all servers. A value that is not given can be anything.</source>
        <translation>这就是全部服务器。未给出的值可以是任意值。</translation>
    </message>
    <message>
        <source>Watch how</source>
        <translation>观看过程</translation>
    </message>
    <message>
        <source>was the leader</source>
        <translation>曾是领导者</translation>
    </message>
    <message>
        <source>commands: %1</source>
        <translation>命令：%1</translation>
    </message>
    <message>
        <source>Who can win the next election?</source>
        <translation>谁能赢得下一次选举？</translation>
    </message>
    <message>
        <source>Any timer may expire first, and the logs do not change before the election. Crashed servers stay down.</source>
        <translation>任何计时器都可能先到期，日志在选举前不再变化。已崩溃的服务器保持宕机。</translation>
    </message>
    <message>
        <source>Choose every server that can win the next election.</source>
        <translation>请选择所有能赢得下一次选举的服务器。</translation>
    </message>
    <message>
        <source>Can these logs exist at the same time?</source>
        <translation>这些日志能同时存在吗？</translation>
    </message>
    <message>
        <source>Servers may have crashed, and messages may have been dropped. A new leader need not add an entry. Can a correct Raft reach this state?</source>
        <translation>服务器可能崩溃过，消息可能丢失过。新领导者不一定追加条目。正确的 Raft 能到达这个状态吗？</translation>
    </message>
    <message>
        <source>Choose an answer.</source>
        <translation>请选择一个答案。</translation>
    </message>
    <message>
        <source>Yes</source>
        <translation>是</translation>
    </message>
    <message>
        <source>No</source>
        <translation>否</translation>
    </message>
    <message>
        <source>From now on, any server may crash or restart, and any message may be dropped. A leader may send only a part of its log.</source>
        <translation>从现在起，任何服务器都可能崩溃或重启，任何消息都可能丢失。领导者可能只发送日志的一部分。</translation>
    </message>
    <message>
        <source>Up to which index are entries safe to apply?</source>
        <translation>到哪个索引为止的条目可以安全应用？</translation>
    </message>
    <message>
        <source>An entry is safe to apply if every later leader has it.</source>
        <translation>如果以后的每个领导者都有某个条目，它就可以安全应用。</translation>
    </message>
    <message>
        <source>Choose the index of the last safe entry, or 0 if none is safe.</source>
        <translation>请选择最后一个安全条目的索引；如果都不安全，请选 0。</translation>
    </message>
    <message>
        <source>What can happen to entry %1 of term %2?</source>
        <translation>任期 %2 的条目 %1 可能会怎样？</translation>
    </message>
    <message>
        <source>Choose what is true of this entry.</source>
        <translation>请选择关于该条目的正确说法。</translation>
    </message>
    <message>
        <source>It can never be lost</source>
        <translation>它永远不会丢失</translation>
    </message>
    <message>
        <source>It can still be committed or lost</source>
        <translation>它既可能被提交，也可能丢失</translation>
    </message>
    <message>
        <source>It can never be committed</source>
        <translation>它永远不会被提交</translation>
    </message>
    <message>
        <source>Watch %1 try</source>
        <translation>观看 %1 尝试</translation>
    </message>
    <message>
        <source>More is safe.</source>
        <translation>安全的条目不止这些。</translation>
    </message>
    <message>
        <source>No entry at index %1 is safe.</source>
        <translation>索引 %1 处没有安全的条目。</translation>
    </message>
    <message>
        <source>%1: %2</source>
        <translation>%1：%2</translation>
    </message>
    <message>
        <source>It can be lost.</source>
        <translation>它可能丢失。</translation>
    </message>
    <message>
        <source>It can be committed.</source>
        <translation>它可能被提交。</translation>
    </message>
    <message>
        <source>Only one of the two can happen.</source>
        <translation>两种情况中只有一种可能发生。</translation>
    </message>
    <message>
        <source>Watch it commit</source>
        <translation>观看它被提交</translation>
    </message>
    <message>
        <source>Watch it vanish</source>
        <translation>观看它消失</translation>
    </message>
</context>
<context>
    <name>Picture</name>
    <message>
        <source>entry %1 was </source>
        <translation>条目 %1 原为 </translation>
    </message>
    <message>
        <source>overwritten: </source>
        <translation>已覆盖：</translation>
    </message>
    <message>
        <source>commit %1</source>
        <translation>已提交 %1</translation>
    </message>
    <message>
        <source>candidate</source>
        <translation>候选者</translation>
    </message>
    <message>
        <source>unknown</source>
        <translation>未知</translation>
    </message>
    <message>
        <source>idle</source>
        <translation>空闲</translation>
    </message>
    <message>
        <source>%1 cannot be written: %2. Choose another place.</source>
        <translation>无法写入 %1：%2。请另选一个位置。</translation>
    </message>
    <message>
        <source>%1 ms</source>
        <translation>%1 ms</translation>
    </message>
    <message>
        <source>There is no run to draw.</source>
        <translation>没有可画的运行。</translation>
    </message>
    <message>
        <source>A picture has 64 to %1 pixels each way, not %2 × %3.</source>
        <translation>图片每边应为 64 到 %1 像素，而不是 %2 × %3。</translation>
    </message>
    <message>
        <source>paused</source>
        <translation>已暂停</translation>
    </message>
    <message>
        <source>%1–%2 ms</source>
        <translation>%1–%2 ms</translation>
    </message>
    <message>
        <source>loss %1 %</source>
        <translation>丢失 %1 %</translation>
    </message>
    <message>
        <source>twice %1 %</source>
        <translation>重复 %1 %</translation>
    </message>
    <message>
        <source>reorder %1 %</source>
        <translation>乱序 %1 %</translation>
    </message>
    <message>
        <source>cut</source>
        <translation>断开</translation>
    </message>
    <message>
        <source>cut %1→%2</source>
        <translation>断开 %1→%2</translation>
    </message>
    <message>
        <source>no-op</source>
        <translation>no-op</translation>
    </message>
    <message>
        <source>matchIndex</source>
        <translation>matchIndex</translation>
    </message>
    <message>
        <source>nextIndex</source>
        <translation>nextIndex</translation>
    </message>
    <message>
        <source>cut off</source>
        <translation>已隔离</translation>
    </message>
    <message>
        <source>crashed</source>
        <translation>已崩溃</translation>
    </message>
    <message>
        <source>not a voter</source>
        <translation>无投票权</translation>
    </message>
    <message>
        <source>follower</source>
        <translation>跟随者</translation>
    </message>
    <message>
        <source>leader</source>
        <translation>领导者</translation>
    </message>
    <message>
        <source>term %1 · %2 leads</source>
        <translation>任期 %1 · %2 领导</translation>
    </message>
    <message>
        <source>term %1</source>
        <translation>任期 %1</translation>
    </message>
    <message>
        <source>%1 s</source>
        <translation>%1 s</translation>
    </message>
    <message>
        <source>on disk</source>
        <translation>已落盘</translation>
    </message>
    <message>
        <source>Events before %1 s are no longer in memory. You can look back to %1 s.</source>
        <translation>%1 s 之前的事件已不在内存中。可以回看到 %1 s。</translation>
    </message>
    <message>
        <source>The export was cancelled. Nothing was written.</source>
        <translation>导出已取消，没有写入任何内容。</translation>
    </message>
    <message>
        <source>%1 is not empty. Choose a new or empty folder, so that only these frames are in it.</source>
        <translation>%1 不是空的。请选择新的或空的文件夹，以便其中只有这些帧。</translation>
    </message>
    <message>
        <source>the folder cannot be created</source>
        <translation>无法创建该文件夹</translation>
    </message>
    <message>
        <source>The time range ends before it starts. Swap its two times.</source>
        <translation>时间范围的终点早于起点。请对调两个时刻。</translation>
    </message>
    <message>
        <source>The speed must be above 0, and the frame rate from 1 to 50 frames per second.</source>
        <translation>速度必须大于 0，帧率为每秒 1 到 50 帧。</translation>
    </message>
    <message>
        <source>That is more than %1 frames. Choose a shorter time range, a higher speed or fewer frames per second.</source>
        <translation>超过了 %1 帧。请选择更短的时间范围、更高的速度或更低的帧率。</translation>
    </message>
    <message>
        <source>asks first</source>
        <translation>预投票中</translation>
    </message>
    <message>
        <source>snapshot %1</source>
        <translation>快照 %1</translation>
    </message>
    <message>
        <source>learner</source>
        <translation>学习者</translation>
    </message>
    <message>
        <source>joins</source>
        <translation>加入中</translation>
    </message>
    <message>
        <source>leaves</source>
        <translation>离开中</translation>
    </message>
    <message>
        <source>%1 behind</source>
        <translation>落后 %1</translation>
    </message>
    <message>
        <source>no reply</source>
        <translation>无回复</translation>
    </message>
    <message>
        <source>commitIndex</source>
        <translation>commitIndex</translation>
    </message>
    <message>
        <source>not started</source>
        <translation>未启动</translation>
    </message>
    <message>
        <source>Client %1</source>
        <translation>客户端 %1</translation>
    </message>
    <message>
        <source>Logs</source>
        <translation>日志</translation>
    </message>
    <message>
        <source>Values</source>
        <translation>值</translation>
    </message>
    <message>
        <source>Committed</source>
        <translation>已提交</translation>
    </message>
    <message>
        <source>what the leaders have committed</source>
        <translation>各领导者已提交的条目</translation>
    </message>
    <message>
        <source>no member</source>
        <translation>非成员</translation>
    </message>
    <message>
        <source>stopped</source>
        <translation>已停止</translation>
    </message>
    <message>
        <source>members</source>
        <translation>成员</translation>
    </message>
    <message>
        <source>%1 → no value</source>
        <translation>%1 → 无值</translation>
    </message>
    <message>
        <source>%1 had no effect</source>
        <translation>%1 未生效</translation>
    </message>
    <message>
        <source>%1 is done</source>
        <translation>%1 已完成</translation>
    </message>
    <message>
        <source>%1 waits for %2</source>
        <translation>%1 正在等待 %2</translation>
    </message>
    <message>
        <source>outcome unknown</source>
        <translation>结果未知</translation>
    </message>
    <message>
        <source>in the cache</source>
        <translation>在缓存中</translation>
    </message>
    <message>
        <source>being saved</source>
        <translation>正在持久化</translation>
    </message>
    <message>
        <source>in memory</source>
        <translation>在内存中</translation>
    </message>
    <message>
        <source>waits for the save</source>
        <translation>等待持久化</translation>
    </message>
    <message>
        <source>damaged</source>
        <translation>已损坏</translation>
    </message>
    <message>
        <source>lost</source>
        <translation>已丢失</translation>
    </message>
    <message>
        <source>overwritten</source>
        <translation>已被覆盖</translation>
    </message>
    <message>
        <source>blocked</source>
        <translation>被阻塞</translation>
    </message>
    <message>
        <source>%1 retries in %2 ms</source>
        <translation>%1 将在 %2 ms 后重试</translation>
    </message>
    <message>
        <source>down</source>
        <translation>宕机</translation>
    </message>
    <message>
        <source>%1: a majority</source>
        <translation>%1：多数派</translation>
    </message>
    <message>
        <source>%1: no majority</source>
        <translation>%1：不是多数派</translation>
    </message>
    <message>
        <source>%1 up: no majority</source>
        <translation>%1 在运行：不是多数派</translation>
    </message>
    <message>
        <source>old+new</source>
        <comment>joint consensus</comment>
        <translation>旧+新</translation>
    </message>
    <message>
        <source>learners</source>
        <translation>学习者</translation>
    </message>
    <message>
        <source>%1 learns</source>
        <translation>%1 成为学习者</translation>
    </message>
    <message>
        <source>timeout</source>
        <translation>超时</translation>
    </message>
    <message>
        <source>%1 again to %2</source>
        <translation>%1 已重发给 %2</translation>
    </message>
    <message>
        <source>half within %1</source>
        <translation>半数不超过 %1</translation>
    </message>
    <message>
        <source>99 of 100 within %1</source>
        <translation>99% 不超过 %1</translation>
    </message>
    <message>
        <source>the longest %1</source>
        <translation>最长 %1</translation>
    </message>
    <message>
        <source>%1 of %2 runs took %3 to %4</source>
        <translation>%2 次运行中有 %1 次用时 %3 到 %4</translation>
    </message>
    <message>
        <source>still waiting</source>
        <translation>仍在等待</translation>
    </message>
    <message>
        <source>%1 waited %2</source>
        <translation>%1 等待了 %2</translation>
    </message>
    <message>
        <source>%1 without a leader</source>
        <translation>%1 没有领导者</translation>
    </message>
    <message>
        <source>pauses</source>
        <translation>暂停</translation>
    </message>
    <message>
        <source>resumes</source>
        <translation>恢复</translation>
    </message>
    <message>
        <source>replies again</source>
        <translation>恢复回复</translation>
    </message>
    <message>
        <source>does not reply</source>
        <translation>没有回复</translation>
    </message>
    <message>
        <source>starts</source>
        <translation>启动</translation>
    </message>
    <message>
        <source>restarts</source>
        <translation>重启</translation>
    </message>
    <message>
        <source>crashes</source>
        <translation>崩溃</translation>
    </message>
    <message>
        <source>stops</source>
        <translation>停止</translation>
    </message>
    <message>
        <source>%1 elected</source>
        <translation>%1 当选</translation>
    </message>
    <message>
        <source>committed up to entry %1</source>
        <translation>已提交至条目 %1</translation>
    </message>
    <message>
        <source>members committed</source>
        <translation>成员变更已提交</translation>
    </message>
    <message>
        <source>%1 committed</source>
        <translation>%1 已提交</translation>
    </message>
    <message>
        <source>steps down</source>
        <translation>退位</translation>
    </message>
    <message>
        <source>no value</source>
        <translation>没有值</translation>
    </message>
    <message>
        <source>no effect</source>
        <translation>未生效</translation>
    </message>
    <message>
        <source>ok</source>
        <translation>成功</translation>
    </message>
    <message>
        <source>not confirmed</source>
        <translation>未确认</translation>
    </message>
    <message>
        <source>%1, %2</source>
        <translation>%1，%2</translation>
    </message>
    <message>
        <source>partition: %1</source>
        <translation>分区：%1</translation>
    </message>
    <message>
        <source>network healed</source>
        <translation>网络已修复</translation>
    </message>
    <message>
        <source>partly healed</source>
        <translation>部分修复</translation>
    </message>
    <message>
        <source>link %1 cut</source>
        <translation>链路 %1 断开</translation>
    </message>
    <message>
        <source>%1 links cut</source>
        <translation>%1 条链路断开</translation>
    </message>
    <message>
        <source>%1 until a new leader</source>
        <translation>%1 后有新领导者</translation>
    </message>
    <message>
        <source>safety violated</source>
        <translation>违反安全性质</translation>
    </message>
    <message>
        <source>no leader for %1</source>
        <translation>已有 %1 没有领导者</translation>
    </message>
    <message>
        <source>1 heartbeat</source>
        <translation>1 次心跳</translation>
    </message>
    <message>
        <source>%1 heartbeats</source>
        <translation>%1 次心跳</translation>
    </message>
    <message>
        <source>1 message dropped</source>
        <translation>1 条消息被丢弃</translation>
    </message>
    <message>
        <source>%1 messages dropped</source>
        <translation>%1 条消息被丢弃</translation>
    </message>
    <message>
        <source>%1 (in flight)</source>
        <translation>%1（传输中）</translation>
    </message>
    <message>
        <source>This time range has too many events for Mermaid. Choose a shorter one.</source>
        <translation>这段时间的事件对 Mermaid 来说太多。请选择更短的时间段。</translation>
    </message>
    <message>
        <source>no working leader for %1</source>
        <translation>已有 %1 没有能工作的领导者</translation>
    </message>
    <message>
        <source>your run: %1 of %2 took longer</source>
        <translation>你的运行：%2 次中有 %1 次更久</translation>
    </message>
    <message>
        <source>loses power</source>
        <translation>断电</translation>
    </message>
    <message>
        <source>file damaged</source>
        <translation>文件损坏</translation>
    </message>
    <message>
        <source>%1 elected: %2 votes</source>
        <translation>%1 当选：%2 的选票</translation>
    </message>
    <message>
        <source>no-op committed</source>
        <translation>no-op 已提交</translation>
    </message>
    <message>
        <source>deletes %1</source>
        <translation>删除%1</translation>
    </message>
    <message>
        <source>request failed</source>
        <translation>请求失败</translation>
    </message>
    <message>
        <source>%1 without a working leader</source>
        <translation>%1 没有正常工作的领导者</translation>
    </message>
    <message>
        <source>rule broken</source>
        <translation>违反规则</translation>
    </message>
    <message>
        <source>last known commit (commitIndex)</source>
        <translation>它所知的提交位置（commitIndex）</translation>
    </message>
    <message>
        <source>compared</source>
        <translation>正在比较</translation>
    </message>
    <message>
        <source>confirmed to the leader (matchIndex)</source>
        <translation>已向领导者确认（matchIndex）</translation>
    </message>
    <message>
        <source>confirmed to %1 (matchIndex)</source>
        <translation>已向 %1 确认（matchIndex）</translation>
    </message>
    <message>
        <source>matchIndex of %1</source>
        <translation>%1 的 matchIndex</translation>
    </message>
    <message>
        <source>then %1 more</source>
        <translation>之后还有 %1 条</translation>
    </message>
    <message>
        <source>then %1</source>
        <translation>之后是 %1</translation>
    </message>
    <message>
        <source>then %1 and %2 more</source>
        <translation>之后是 %1 及另外 %2 条</translation>
    </message>
    <message>
        <source>an SQLite file on this computer</source>
        <translation>这台电脑上的 SQLite 文件</translation>
    </message>
    <message>
        <source>waits for another program</source>
        <translation>正在等待另一个程序</translation>
    </message>
    <message>
        <source>cannot be written</source>
        <translation>无法写入</translation>
    </message>
    <message>
        <source>%1 voters in their logs</source>
        <translation>按其日志中的投票者：%1</translation>
    </message>
    <message>
        <source>%1: %2</source>
        <translation>%1：%2</translation>
    </message>
    <message>
        <source>%1 running: no majority</source>
        <translation>%1 在运行：不是多数派</translation>
    </message>
    <message>
        <source>port closed</source>
        <translation>端口已关闭</translation>
    </message>
    <message>
        <source>disk</source>
        <translation>磁盘</translation>
    </message>
    <message>
        <source>waits for its disk</source>
        <translation>等待磁盘</translation>
    </message>
    <message>
        <source>Diamond: vote. Square: entries. Circled minus: refused. Red cross: dropped</source>
        <translation>菱形：投票。方形：条目。带横杠：被拒绝。红叉：被丢弃</translation>
    </message>
    <message>
        <source>Grey bands are folded time</source>
        <translation>灰色带是折叠的时间</translation>
    </message>
    <message>
        <source>%1 waited %2 (queue) + %3</source>
        <translation>%1 等待了 %2（排队）+ %3</translation>
    </message>
    <message>
        <source>term</source>
        <translation>任期</translation>
    </message>
    <message>
        <source>digit and colour: term</source>
        <translation>数字和颜色：任期</translation>
    </message>
    <message>
        <source>%2 refused %1</source>
        <translation>%1 被 %2 拒绝</translation>
    </message>
    <message>
        <source>9 of 10 within %1</source>
        <translation>九成不超过 %1</translation>
    </message>
    <message>
        <source>(%1 more)</source>
        <translation>（还有 %1 个）</translation>
    </message>
    <message>
        <source>solid: committed</source>
        <translation>实线：已提交</translation>
    </message>
    <message>
        <source>committed</source>
        <translation>已提交</translation>
    </message>
    <message>
        <source>dashed: not committed</source>
        <translation>虚线：未提交</translation>
    </message>
    <message>
        <source>not committed</source>
        <translation>未提交</translation>
    </message>
    <message>
        <source>port %1</source>
        <translation>端口 %1</translation>
    </message>
    <message>
        <source>It continues from page %1.</source>
        <translation>它接续第 %1 页。</translation>
    </message>
    <message>
        <source>It begins before page 1.</source>
        <translation>它始于第 1 页之前。</translation>
    </message>
    <message>
        <source>Another ending: %1</source>
        <translation>另一种结局：%1</translation>
    </message>
    <message>
        <source>page %1 of %2</source>
        <translation>第 %1 页，共 %2 页</translation>
    </message>
    <message>
        <source>another ending from here: page %1</source>
        <translation>从这里开始的另一种结局：第 %1 页</translation>
    </message>
    <message>
        <source>the fewest %1</source>
        <translation>最少 %1</translation>
    </message>
    <message>
        <source>%1 of %2 runs had %3</source>
        <translation>%2 次运行中有 %1 次为 %3</translation>
    </message>
    <message>
        <source>%1 of %2 runs had %3 to %4</source>
        <translation>%2 次运行中有 %1 次为 %3 到 %4</translation>
    </message>
    <message>
        <source>half have %1 or more</source>
        <translation>一半至少为 %1</translation>
    </message>
    <message>
        <source>9 of 10 have %1 or more</source>
        <translation>九成至少为 %1</translation>
    </message>
    <message>
        <source>index of the entry</source>
        <translation>条目的索引</translation>
    </message>
    <message>
        <source>Next: %1</source>
        <translation>接下来：%1</translation>
    </message>
    <message>
        <source>duplicate</source>
        <translation>重复</translation>
    </message>
    <message>
        <source>%1 (duplicate)</source>
        <translation>%1（重复）</translation>
    </message>
</context>
<context>
    <name>PictureExport</name>
    <message>
        <source>%1 cannot be written: %2. Choose another place.</source>
        <translation>无法写入 %1：%2。请另选一个位置。</translation>
    </message>
    <message>
        <source>%1: this type of picture is not supported. Use a name that ends in .png, .svg or .pdf.</source>
        <translation>%1：不支持这种图片类型。请使用以 .png、.svg 或 .pdf 结尾的名称。</translation>
    </message>
</context>
<context>
    <name>Puzzle</name>
    <message>
        <source>%1 %2 → %3, late</source>
        <translation>%1 %2 → %3，迟到</translation>
    </message>
    <message>
        <source>Hold back the %1 from %2 to %3. You can deliver it later.</source>
        <translation>扣留从 %2 到 %3 的 %1。你可以稍后再送达它。</translation>
    </message>
    <message>
        <source>%1 %2 → %3, late reply</source>
        <translation>%1 %2 → %3，回复迟到</translation>
    </message>
    <message>
        <source>Deliver the %1 from %2 to %3, and hold back the reply.</source>
        <translation>送达从 %2 到 %3 的 %1，并扣留回复。</translation>
    </message>
    <message>
        <source>%1 %2 → %3, again</source>
        <translation>%1 %2 → %3，再一次</translation>
    </message>
    <message>
        <source>Deliver a copy of the %1 from %2 to %3, and then the reply.</source>
        <translation>送达从 %2 到 %3 的 %1 的副本，然后送达回复。</translation>
    </message>
    <message>
        <source>%1 %2 → %3</source>
        <translation>%1 %2 → %3</translation>
    </message>
    <message>
        <source>Deliver the %1 from %2 to %3, and then the reply.</source>
        <translation>送达从 %2 到 %3 的 %1，然后送达回复。</translation>
    </message>
    <message>
        <source>Time out %1</source>
        <translation>让 %1 超时</translation>
    </message>
    <message>
        <source>Let the election timer of %1 expire.</source>
        <translation>让 %1 的选举计时器到期。</translation>
    </message>
    <message>
        <source>Give %1 a command</source>
        <translation>给 %1 一条命令</translation>
    </message>
    <message>
        <source>Let the leader %1 append a command to its log.</source>
        <translation>让领导者 %1 把一条命令追加到它的日志。</translation>
    </message>
    <message>
        <source>Reboot %1</source>
        <translation>重启 %1</translation>
    </message>
    <message>
        <source>Crash and restart %1. Messages on their way to it are dropped.</source>
        <translation>让 %1 崩溃并重启。正在发往它的消息会被丢弃。</translation>
    </message>
    <message>
        <source>Deliver late %1 %2 → %3</source>
        <translation>送达迟到的 %1 %2 → %3</translation>
    </message>
    <message>
        <source>Deliver the %1 that %2 sent to %3 in term %4.</source>
        <translation>送达 %2 在任期 %4 发给 %3 的 %1。</translation>
    </message>
    <message>
        <source>Elections</source>
        <translation>选举</translation>
    </message>
    <message>
        <source>Logs</source>
        <translation>日志</translation>
    </message>
    <message>
        <source>One rule off</source>
        <translation>关闭一条规则</translation>
    </message>
    <message>
        <source>There is no puzzle “%1”. Choose one from the list of puzzles.</source>
        <translation>没有谜题“%1”。请从谜题列表中选择一个。</translation>
    </message>
</context>
<context>
    <name>QProgressDialog</name>
    <message>
        <source>Cancel</source>
        <translation>取消</translation>
    </message>
</context>
<context>
    <name>Question</name>
    <message>
        <source>none</source>
        <translation>无</translation>
    </message>
    <message>
        <source>entry %1</source>
        <translation>条目 %1</translation>
    </message>
    <message>
        <source>entries %1</source>
        <translation>条目 %1</translation>
    </message>
    <message>
        <source>Elections</source>
        <translation>选举</translation>
    </message>
    <message>
        <source>Logs</source>
        <translation>日志</translation>
    </message>
    <message>
        <source>Commitment</source>
        <translation>提交</translation>
    </message>
    <message>
        <source>Failures</source>
        <translation>故障</translation>
    </message>
    <message>
        <source>Who can be elected?</source>
        <translation>谁能当选？</translation>
    </message>
    <message>
        <source>Compare logs as a voter does.</source>
        <translation>像投票者那样比较日志。</translation>
    </message>
    <message>
        <source>Who wins the election?</source>
        <translation>谁赢得选举？</translation>
    </message>
    <message>
        <source>Follow timeouts, delays and votes to the next leader.</source>
        <translation>跟踪超时、延迟和选票，找出下一个领导者。</translation>
    </message>
    <message>
        <source>What is the reply?</source>
        <translation>回复是什么？</translation>
    </message>
    <message>
        <source>Handle one RequestVote or AppendEntries.</source>
        <translation>处理一条 RequestVote 或 AppendEntries。</translation>
    </message>
    <message>
        <source>How is this log repaired?</source>
        <translation>这份日志如何修复？</translation>
    </message>
    <message>
        <source>Count the round trips, and find the deleted entries.</source>
        <translation>数出往返次数，并找出被删除的条目。</translation>
    </message>
    <message>
        <source>Can these logs exist?</source>
        <translation>这些日志可能存在吗？</translation>
    </message>
    <message>
        <source>Tell real logs from those that Raft cannot produce.</source>
        <translation>分辨真实的日志和 Raft 不可能产生的日志。</translation>
    </message>
    <message>
        <source>What is safe to apply?</source>
        <translation>哪些可以安全应用？</translation>
    </message>
    <message>
        <source>Find the last entry that every future leader has.</source>
        <translation>找出未来每个领导者都有的最后一个条目。</translation>
    </message>
    <message>
        <source>Can this entry be lost?</source>
        <translation>这个条目会丢失吗？</translation>
    </message>
    <message>
        <source>Decide what can still happen to one entry.</source>
        <translation>判断一个条目还可能怎样。</translation>
    </message>
    <message>
        <source>Does the cluster still commit?</source>
        <translation>集群还能提交吗？</translation>
    </message>
    <message>
        <source>Count majorities with crashes, partitions and changing members.</source>
        <translation>在崩溃、分区和成员变更时计算多数派。</translation>
    </message>
    <message>
        <source>May the leader answer?</source>
        <translation>领导者可以回答吗？</translation>
    </message>
    <message>
        <source>Decide whether a read could return an old value.</source>
        <translation>判断一次读取是否可能返回旧值。</translation>
    </message>
    <message>
        <source>Is it safe to forget?</source>
        <translation>忘掉它安全吗？</translation>
    </message>
    <message>
        <source>Decide what a server has to keep on its disk.</source>
        <translation>判断服务器必须把什么保存在磁盘上。</translation>
    </message>
    <message>
        <source>Easy</source>
        <translation>简单</translation>
    </message>
    <message>
        <source>Medium</source>
        <translation>中等</translation>
    </message>
    <message>
        <source>Hard</source>
        <translation>困难</translation>
    </message>
    <message>
        <source>Right.</source>
        <translation>正确。</translation>
    </message>
    <message>
        <source>The answer: %1</source>
        <translation>答案：%1</translation>
    </message>
    <message>
        <source>crashed</source>
        <translation>已崩溃</translation>
    </message>
    <message>
        <source>leader</source>
        <translation>领导者</translation>
    </message>
    <message>
        <source>follower</source>
        <translation>跟随者</translation>
    </message>
    <message>
        <source>candidate</source>
        <translation>候选者</translation>
    </message>
    <message>
        <source>%1 ms</source>
        <translation>%1 ms</translation>
    </message>
    <message>
        <source>timeout</source>
        <translation>超时</translation>
    </message>
</context>
<context>
    <name>Recording</name>
    <message>
        <source>→ %1: %2 gets lost</source>
        <translation>→ %1：%2 丢失</translation>
    </message>
    <message>
        <source>the index %1 is too large</source>
        <translation>索引 %1 过大</translation>
    </message>
    <message>
        <source>the number of the server, &quot;n&quot;, is missing</source>
        <translation>缺少服务器的编号 &quot;n&quot;</translation>
    </message>
    <message>
        <source>the first line of a recording must be {&quot;schema&quot;:&quot;flotilla-raft/1&quot;}; this version reads no other format</source>
        <translation>记录的第一行必须是 {&quot;schema&quot;:&quot;flotilla-raft/1&quot;}；此版本不支持其他格式</translation>
    </message>
    <message>
        <source>%1: the file is empty</source>
        <translation>%1：文件为空</translation>
    </message>
    <message>
        <source>%1 accepts a request of term %2, and is in term %3</source>
        <translation>%1 接受了任期 %2 的请求，但它已处于任期 %3</translation>
    </message>
    <message>
        <source>Rules for Candidates</source>
        <translation>候选者的规则</translation>
    </message>
    <message>
        <source>%1 gets a request of the leader of term %2, and stays candidate</source>
        <translation>%1 收到任期 %2 领导者的请求，却仍是候选者</translation>
    </message>
    <message>
        <source>%1 accepts what follows entry %2, and its log ends at %3</source>
        <translation>%1 接受了条目 %2 之后的内容，但它的日志止于 %3</translation>
    </message>
    <message>
        <source>%1 accepts what follows entry %2 of term %3, and its entry %2 is of term %4</source>
        <translation>%1 接受了任期 %3 的条目 %2 之后的内容，但它的条目 %2 属于任期 %4</translation>
    </message>
    <message>
        <source>%1 sets commitIndex to %2, and its leader&apos;s is %3</source>
        <translation>%1 将 commitIndex 设为 %2，但领导者的是 %3</translation>
    </message>
    <message>
        <source>%1 sets commitIndex to %2, and the last new entry is %3</source>
        <translation>%1 将 commitIndex 设为 %2，但最后一个新条目是 %3</translation>
    </message>
    <message>
        <source>Leader Append-Only</source>
        <translation>领导者只追加</translation>
    </message>
    <message>
        <source>Commit on a majority</source>
        <translation>在多数派上提交</translation>
    </message>
    <message>
        <source>%1 commits entry %2, and its log ends at %3</source>
        <translation>%1 提交了条目 %2，但它的日志止于 %3</translation>
    </message>
    <message>
        <source>%1 commits entry %2, which %3 of %4 servers have</source>
        <translation>%1 提交了条目 %2，但 %4 台服务器中只有 %3 个拥有它</translation>
    </message>
    <message>
        <source>Commit of its own term</source>
        <translation>提交本任期的条目</translation>
    </message>
    <message>
        <source>%1 leads term %2 and commits entry %3 of term %4 by counting</source>
        <translation>%1 是任期 %2 的领导者，却通过计数提交了任期 %4 的条目 %3</translation>
    </message>
    <message>
        <source>%1 sets matchIndex of %2 to %3, and %2 has acknowledged %4 in this term</source>
        <translation>%1 将 %2 的 matchIndex 设为 %3，但 %2 在本任期内只确认到 %4</translation>
    </message>
    <message>
        <source>A newer term makes a follower</source>
        <translation>更高的任期使服务器成为跟随者</translation>
    </message>
    <message>
        <source>%1 gets a request of term %2, and stays in term %3</source>
        <translation>%1 收到任期 %2 的请求，却仍处于任期 %3</translation>
    </message>
    <message>
        <source>%1 gets a request of the newer term %2, and stays %3</source>
        <translation>%1 收到更高的任期 %2 的请求，却仍是 %3</translation>
    </message>
    <message>
        <source>State is persistent</source>
        <translation>状态须持久化</translation>
    </message>
    <message>
        <source>%1 restarts in term %2, and had been in term %3</source>
        <translation>%1 重启后处于任期 %2，但之前处于任期 %3</translation>
    </message>
    <message>
        <source>%1 restarts with a vote for %4 in term %2, and had voted for %3</source>
        <translation>%1 重启后在任期 %2 投票给 %4，但之前投票给了 %3</translation>
    </message>
    <message>
        <source>%1 restarts with no vote in term %2, and had voted for %3</source>
        <translation>%1 重启后在任期 %2 没有投票记录，但之前投票给了 %3</translation>
    </message>
    <message>
        <source>%1 restarts with a log that ends at %2 in term %3, and had one that ended at %4 in term %5</source>
        <translation>%1 重启后的日志止于任期 %3 的 %2，但之前止于任期 %5 的 %4</translation>
    </message>
    <message>
        <source>Terms only increase</source>
        <translation>任期只会增加</translation>
    </message>
    <message>
        <source>commitIndex only increases</source>
        <translation>commitIndex 只会增加</translation>
    </message>
    <message>
        <source>Apply what is committed</source>
        <translation>只应用已提交的条目</translation>
    </message>
    <message>
        <source>%1 applies entry %2, and its commitIndex is %3</source>
        <translation>%1 应用了条目 %2，但它的 commitIndex 是 %3</translation>
    </message>
    <message>
        <source>One vote a term</source>
        <translation>每个任期一票</translation>
    </message>
    <message>
        <source>%1 votes for %2 in term %3, and has voted for %4 in that term</source>
        <translation>%1 在任期 %3 投票给 %2，但它在该任期已投票给 %4</translation>
    </message>
    <message>
        <source>%1 votes for %2 in term %3, and is in term %4</source>
        <translation>%1 在任期 %3 投票给 %2，但它已处于任期 %4</translation>
    </message>
    <message>
        <source>%1 votes for %2, whose log ends at %3 in term %4; its own ends at %5 in term %6</source>
        <translation>%1 投票给 %2，后者的日志止于任期 %4 的 %3；它自己的日志止于任期 %6 的 %5</translation>
    </message>
    <message>
        <source>%1 grants %2 its vote in term %3, and does not set votedFor</source>
        <translation>%1 在任期 %3 投票给 %2，却没有设置 votedFor</translation>
    </message>
    <message>
        <source>Votes from a majority</source>
        <translation>多数派的选票</translation>
    </message>
    <message>
        <source>%1 becomes leader of term %2 with %3 of %4 votes</source>
        <translation>%1 以 %4 票中的 %3 票成为任期 %2 的领导者</translation>
    </message>
    <message>
        <source>Election timer</source>
        <translation>选举计时器</translation>
    </message>
    <message>
        <source>%1 refuses %2 its vote, and sets its timer</source>
        <translation>%1 拒绝投票给 %2，却重置了计时器</translation>
    </message>
    <message>
        <source>%1 gets a message of %2 from the old term %3, and sets its timer</source>
        <translation>%1 收到 %2 来自旧任期 %3 的消息，却重置了计时器</translation>
    </message>
    <message>
        <source>%1 is down</source>
        <translation>%1 已宕机</translation>
    </message>
    <message>
        <source>%1 is not recorded</source>
        <translation>%1 未被记录</translation>
    </message>
    <message>
        <source>%1 has the entry; its commitIndex is %2</source>
        <translation>%1 有该条目；其 commitIndex 为 %2</translation>
    </message>
    <message>
        <source>%1 is in term %2</source>
        <translation>%1 处于任期 %2</translation>
    </message>
    <message>
        <source>%1 sends nothing to %2</source>
        <translation>%1 没有向 %2 发送任何内容</translation>
    </message>
    <message>
        <source>%1 does not answer</source>
        <translation>%1 没有回复</translation>
    </message>
    <message>
        <source>%1 last refuses %2; its log ends at %3</source>
        <translation>%1 最后一次拒绝了 %2；它的日志止于 %3</translation>
    </message>
    <message>
        <source>%1 last answers %2; its log ends at %3</source>
        <translation>%1 最后一次回复了 %2；它的日志止于 %3</translation>
    </message>
    <message>
        <source>%1 has no entry of its own term %2, and can commit older ones only with it (§5.4.2)</source>
        <translation>%1 没有本任期 %2 的条目，而较旧的条目只能随这样的条目一起提交（§5.4.2）</translation>
    </message>
    <message>
        <source>The leader %1 has had entry %2 for %3, and it is not committed</source>
        <translation>领导者 %1 持有条目 %2 已有 %3，该条目仍未提交</translation>
    </message>
    <message>
        <source>The leader %1 has had entry %2 for %3 and has committed it, but other servers have not</source>
        <translation>领导者 %1 持有条目 %2 已有 %3 并已提交，但其他服务器尚未提交</translation>
    </message>
    <message>
        <source>It ends at %1 without a leader, in term %2.</source>
        <translation>结束于 %1，任期 %2，没有领导者。</translation>
    </message>
    <message>
        <source>It ends at %1 with %2 as leader of term %3.</source>
        <translation>结束于 %1，%2 是任期 %3 的领导者。</translation>
    </message>
    <message>
        <source>It ends at %1. %2 is leader of term %3, but reaches no majority.</source>
        <translation>结束于 %1。%2 是任期 %3 的领导者，但联系不到多数派。</translation>
    </message>
    <message>
        <source>Down: %1.</source>
        <translation>宕机：%1。</translation>
    </message>
    <message>
        <source>%1 is a candidate too</source>
        <translation>%1 也是候选者</translation>
    </message>
    <message>
        <source>%1 has voted for %2</source>
        <translation>%1 已投票给 %2</translation>
    </message>
    <message>
        <source>%1 has a more up-to-date log</source>
        <translation>%1 的日志更新</translation>
    </message>
    <message>
        <source>%1 refuses, with votedFor from an earlier term</source>
        <translation>%1 拒绝，其 votedFor 来自更早的任期</translation>
    </message>
    <message>
        <source>%1 refuses</source>
        <translation>%1 拒绝</translation>
    </message>
    <message>
        <source>%1 does not grant its vote</source>
        <translation>%1 没有投票</translation>
    </message>
    <message>
        <source>the reply of %1 does not arrive</source>
        <translation>%1 的回复没有到达</translation>
    </message>
    <message>
        <source>no request to %1 is recorded</source>
        <translation>没有记录到发给 %1 的请求</translation>
    </message>
    <message>
        <source>it does not become leader nevertheless</source>
        <translation>但它仍未成为领导者</translation>
    </message>
    <message>
        <source>%1 gets %2 of %3 votes in term %4: %5</source>
        <translation>%1 在任期 %4 获得 %3 票中的 %2 票：%5</translation>
    </message>
    <message>
        <source>%1 more elections fail</source>
        <translation>另有 %1 次选举失败</translation>
    </message>
    <message>
        <source>%1 is still leader of term %2, and reaches no majority</source>
        <translation>%1 仍是任期 %2 的领导者，但联系不到多数派</translation>
    </message>
    <message>
        <source>%1 starts no election</source>
        <translation>%1 没有发起选举</translation>
    </message>
    <message>
        <source>No leader has reached a majority since %1, for %2. Failed elections: %3</source>
        <translation>自 %1 起的 %2 内，没有领导者联系到多数派。失败的选举：%3 次</translation>
    </message>
    <message>
        <source>%1 starts an election %2 after the last message of its leader %3</source>
        <translation>%1 在收到领导者 %3 的最后一条消息 %2 后发起选举</translation>
    </message>
    <message>
        <source>%1 of %2 leaders lose their term although no message is lost: they pause their heartbeats for %3</source>
        <translation>没有消息丢失，但 %2 个领导者中有 %1 个失去了任期：它们的心跳中断了 %3</translation>
    </message>
    <message>
        <source>%1 of %2 leaders lose their term before their next heartbeat: the election timeout is about %3</source>
        <translation>%2 个领导者中有 %1 个在下一次心跳之前就失去了任期：选举超时约为 %3</translation>
    </message>
    <message>
        <source>%1 of %2 leaders lose their term before their next heartbeat: the election timeout is about %3, and heartbeats are %4 apart</source>
        <translation>%2 个领导者中有 %1 个在下一次心跳之前就失去了任期：选举超时约为 %3，心跳间隔为 %4</translation>
    </message>
    <message>
        <source>%1 sends a heartbeat to each follower every %2, and election timeouts are about %3</source>
        <translation>%1 每 %2 向每个跟随者发送一次心跳，而选举超时约为 %3</translation>
    </message>
    <message>
        <source>The test complains about RPCs. They carry %1 entries in all, for a log of %2</source>
        <translation>测试报告了 RPC 问题。这些 RPC 共携带 %1 个条目，而日志只有 %2 个</translation>
    </message>
    <message>
        <source>The recording has no events.</source>
        <translation>记录中没有事件。</translation>
    </message>
    <message>
        <source>endangers safety</source>
        <translation>危及安全性</translation>
    </message>
    <message>
        <source>costs progress</source>
        <translation>妨碍进展</translation>
    </message>
    <message>
        <source>mistake in the set-up</source>
        <translation>配置错误</translation>
    </message>
    <message>
        <source>hint</source>
        <translation>提示</translation>
    </message>
    <message>
        <source>%1 in %2</source>
        <translation>%2 中的 %1</translation>
    </message>
    <message>
        <source>Usual cause: %1</source>
        <translation>常见原因：%1</translation>
    </message>
    <message>
        <source>entry %1</source>
        <translation>条目 %1</translation>
    </message>
    <message>
        <source>entries %1 to %2</source>
        <translation>条目 %1 至 %2</translation>
    </message>
    <message>
        <source>expected a whole number, not %1</source>
        <translation>应为整数，而不是 %1</translation>
    </message>
    <message>
        <source>it waits to send on a channel, such as applyCh</source>
        <translation>它在等待向通道（如 applyCh）发送</translation>
    </message>
    <message>
        <source>it waits for the reply to an RPC</source>
        <translation>它在等待 RPC 的回复</translation>
    </message>
    <message>
        <source>it locks the same mutex again</source>
        <translation>它再次锁定同一个互斥锁</translation>
    </message>
    <message>
        <source>the function has returned without Unlock</source>
        <translation>函数没有 Unlock 就返回了</translation>
    </message>
    <message>
        <source>The holder is at %1</source>
        <translation>持有者位于 %1</translation>
    </message>
    <message>
        <source>Waiting for the lock: %1 × %2</source>
        <translation>正在等待该锁：%1 × %2</translation>
    </message>
    <message>
        <source>%1 holds its lock for more than %2</source>
        <translation>%1 持有锁超过 %2</translation>
    </message>
    <message>
        <source>A busy computer can cause this too. If it was busy, run this test again, alone</source>
        <translation>计算机负载过高也会造成这种情况。如果当时负载高，请单独重新运行这个测试</translation>
    </message>
    <message>
        <source>stops as the test ends</source>
        <translation>随测试结束而停止</translation>
    </message>
    <message>
        <source>%1 takes its lock and still holds it %2 later</source>
        <translation>%1 获取了锁，%2 后仍未释放</translation>
    </message>
    <message>
        <source>%1 has been silent since %2: for %3 it handles and sends nothing, and %4 calls to it wait</source>
        <translation>%1 自 %2 起没有动静：%3 内它没有处理或发送任何内容，有 %4 个对它的调用在等待</translation>
    </message>
    <message>
        <source>The last step of %1</source>
        <translation>%1 的最后一步</translation>
    </message>
    <message>
        <source>%1 sends %2 to %3, and the call never returns</source>
        <translation>%1 向 %3 发送 %2，该调用始终没有返回</translation>
    </message>
    <message>
        <source>%1 refuses: its snapshot reaches up to %4, so nextIndex has to go forward</source>
        <translation>%1 拒绝：它的快照截至 %4，因此 nextIndex 必须前进</translation>
    </message>
    <message>
        <source>%1 refuses, although it has entry %2 of term %3</source>
        <translation>%1 拒绝，尽管它有任期 %3 的条目 %2</translation>
    </message>
    <message>
        <source>%1 refuses: its log ends at %5</source>
        <translation>%1 拒绝：它的日志止于 %5</translation>
    </message>
    <message>
        <source>%1 refuses: its entry %2 is of term %3</source>
        <translation>%1 拒绝：它的条目 %2 属于任期 %3</translation>
    </message>
    <message>
        <source>%1 does not lower nextIndex for %2, which refuses prevLogIndex %3 again and again: %4 times in %5</source>
        <translation>%1 没有降低 %2 的 nextIndex，而 %2 反复拒绝 prevLogIndex %3：%5 内 %4 次</translation>
    </message>
    <message>
        <source>%1 lowers nextIndex for %2 by one entry per request: from %3 to %4 in %5</source>
        <translation>%1 每个请求只将 %2 的 nextIndex 降低一个条目：%5 内从 %3 降到 %4</translation>
    </message>
    <message>
        <source>%1 sends leaderCommit %3 to %2 for %4, and its commitIndex is %5</source>
        <translation>%1 在 %4 内一直向 %2 发送 leaderCommit %3，而它的 commitIndex 为 %5</translation>
    </message>
    <message>
        <source>%1 does not commit entry %2 for %3, although a majority has acknowledged it</source>
        <translation>%1 在 %3 内没有提交条目 %2，尽管多数派已确认该条目</translation>
    </message>
    <message>
        <source>%1 does not commit entry %2 for %3, although it has the entry and leaderCommit covers it</source>
        <translation>%1 在 %3 内没有提交条目 %2，尽管它有该条目且 leaderCommit 已涵盖</translation>
    </message>
    <message>
        <source>%1 sends %2 to %3</source>
        <translation>%1 向 %3 发送 %2</translation>
    </message>
    <message>
        <source>%1 has ignored %2 such replies in a row</source>
        <translation>%1 已连续忽略 %2 个这样的回复</translation>
    </message>
    <message>
        <source>%1 gets a reply of term %2 from %3, and goes on in term %4</source>
        <translation>%1 收到 %3 的任期 %2 的回复，却继续停留在任期 %4</translation>
    </message>
    <message>
        <source>%1 restarts with lastApplied %2 and a snapshot up to %3, and applies entries that the snapshot has replaced</source>
        <translation>%1 重启时 lastApplied 为 %2，快照截至 %3，却应用了已被快照取代的条目</translation>
    </message>
    <message>
        <source>%1 applies entry %2</source>
        <translation>%1 应用条目 %2</translation>
    </message>
    <message>
        <source>%1 restarts with lastApplied %2 and a snapshot up to %3, and applies nothing after that</source>
        <translation>%1 重启时 lastApplied 为 %2，快照截至 %3，此后没有应用任何内容</translation>
    </message>
    <message>
        <source>%1 commits entry %2</source>
        <translation>%1 提交条目 %2</translation>
    </message>
    <message>
        <source>lastApplied never changes on any server; perhaps Watch is not given it</source>
        <translation>所有服务器的 lastApplied 都从未改变；也许没有把它传给 Watch</translation>
    </message>
    <message>
        <source>%1 does not apply entry %2 for %3: commitIndex is %4, and lastApplied stays %5</source>
        <translation>%1 在 %3 内没有应用条目 %2：commitIndex 为 %4，而 lastApplied 停留在 %5</translation>
    </message>
    <message>
        <source>%1 stays candidate in term %2 for %3, and starts no new election</source>
        <translation>%1 在任期 %2 中保持候选者身份达 %3，没有发起新的选举</translation>
    </message>
    <message>
        <source>%1: the recording has %2 servers; Flotilla reads at most %3. Check the ids that you give to the recorder</source>
        <translation>%1：记录中有 %2 台服务器；Flotilla 最多读取 %3 个。请检查传给记录器的 ID</translation>
    </message>
    <message>
        <source>applies the snapshot up to %1</source>
        <translation>应用截至 %1 的快照</translation>
    </message>
    <message>
        <source>applies entry %1</source>
        <translation>应用条目 %1</translation>
    </message>
    <message>
        <source>has held its lock for %1</source>
        <translation>持有锁已有 %1</translation>
    </message>
    <message>
        <source>several processes have written over each other in this file. Get the current recorder (flotilla-cli recorder), which lets them share it, and record again</source>
        <translation>多个进程在此文件中相互覆盖了内容。请获取最新的记录器（flotilla-cli recorder），它允许多个进程共用文件，然后重新记录</translation>
    </message>
    <message>
        <source>persist() is missing after a change of currentTerm, votedFor or the log, or readPersist does not restore it.</source>
        <translation>修改 currentTerm、votedFor 或日志之后缺少 persist()，或者 readPersist 没有恢复它。</translation>
    </message>
    <message>
        <source>The term of a message is copied to currentTerm without comparing the two.</source>
        <translation>未经比较就把消息的任期赋给了 currentTerm。</translation>
    </message>
    <message>
        <source>An old request or snapshot sets commitIndex. Set it only if the new value is higher.</source>
        <translation>旧的请求或快照设置了 commitIndex。只在新值更大时才设置它。</translation>
    </message>
    <message>
        <source>votedFor is reset with every change of role. Reset it only when currentTerm increases, and check it before each vote.</source>
        <translation>每次角色变化都重置了 votedFor。只在 currentTerm 增大时重置它，并在每次投票前检查它。</translation>
    </message>
    <message>
        <source>Votes of an earlier election are counted, or half of the votes are taken as a majority.</source>
        <translation>统计了先前选举的选票，或者把半数选票当成了多数。</translation>
    </message>
    <message>
        <source>Election Safety</source>
        <translation>选举安全性</translation>
    </message>
    <message>
        <source>State Machine Safety</source>
        <translation>状态机安全性</translation>
    </message>
    <message>
        <source>The handler does not return when args.Term &lt; currentTerm.</source>
        <translation>args.Term &lt; currentTerm 时，处理函数没有返回。</translation>
    </message>
    <message>
        <source>The logs are compared wrongly. Compare the terms of the last entries first, and the lengths only if these are equal.</source>
        <translation>日志比较有误。先比较最后一个条目的任期，仅当任期相同时才比较长度。</translation>
    </message>
    <message>
        <source>The check of prevLogIndex and prevLogTerm is missing or off by one. Heartbeats need it too.</source>
        <translation>缺少对 prevLogIndex 和 prevLogTerm 的检查，或者差了一。心跳也需要这项检查。</translation>
    </message>
    <message>
        <source>The log is cut after prevLogIndex for every request, even a late one. Cut it only at an entry with a different term.</source>
        <translation>每个请求（即使是迟到的）都在 prevLogIndex 之后截断日志。只应在任期不同的条目处截断。</translation>
    </message>
    <message>
        <source>Set commitIndex only after accepting the request, to min(leaderCommit, prevLogIndex + len(entries)).</source>
        <translation>只在接受请求之后设置 commitIndex，取值为 min(leaderCommit, prevLogIndex + len(entries))。</translation>
    </message>
    <message>
        <source>The condition log[N].term == currentTerm is missing (Figure 8).</source>
        <translation>缺少条件 log[N].term == currentTerm（图 8）。</translation>
    </message>
    <message>
        <source>A handler changes the log before the server has become a follower.</source>
        <translation>处理函数在服务器成为跟随者之前修改了日志。</translation>
    </message>
    <message>
        <source>The loop that applies entries runs to the end of the log, or one past commitIndex.</source>
        <translation>应用条目的循环一直运行到日志末尾，或者比 commitIndex 多了一个。</translation>
    </message>
    <message>
        <source>Apply in order</source>
        <translation>按顺序应用</translation>
    </message>
    <message>
        <source>Several goroutines send on applyCh. Let a single one send both entries and snapshots, in order.</source>
        <translation>多个 goroutine 向 applyCh 发送。请让同一个 goroutine 按顺序发送条目和快照。</translation>
    </message>
    <message>
        <source>The snapshot is persistent</source>
        <translation>快照须持久化</translation>
    </message>
    <message>
        <source>persist() saves the state without the snapshot. Pass the current snapshot every time.</source>
        <translation>persist() 持久化状态时没有带上快照。每次都要传入当前快照。</translation>
    </message>
    <message>
        <source>Lock held</source>
        <translation>锁未释放</translation>
    </message>
    <message>
        <source>Unlock before you send on applyCh or call another server, and on every path that returns.</source>
        <translation>向 applyCh 发送或调用其他服务器之前先解锁，每条返回路径上也要解锁。</translation>
    </message>
    <message>
        <source>The term is compared too late or not at all. Compare it first, in every request and every reply.</source>
        <translation>任期比较得太晚或根本没有比较。对每个请求和回复都先比较任期。</translation>
    </message>
    <message>
        <source>A new term clears the vote</source>
        <translation>新任期清除投票</translation>
    </message>
    <message>
        <source>votedFor is not reset where currentTerm increases.</source>
        <translation>currentTerm 增大的地方没有重置 votedFor。</translation>
    </message>
    <message>
        <source>A free vote is granted</source>
        <translation>未投票时应当投票</translation>
    </message>
    <message>
        <source>The logs are compared wrongly. A log that is as up to date as the own one is enough.</source>
        <translation>日志比较有误。对方的日志与自己的一样新就足够了。</translation>
    </message>
    <message>
        <source>A candidate starts again</source>
        <translation>候选者重新发起选举</translation>
    </message>
    <message>
        <source>The election timeout is checked for followers only, or the election waits for all replies.</source>
        <translation>只对跟随者检查了选举超时，或者选举在等待所有回复。</translation>
    </message>
    <message>
        <source>Committed entries are applied</source>
        <translation>已提交的条目要应用</translation>
    </message>
    <message>
        <source>The goroutine that applies entries is not woken where commitIndex increases, or it is blocked.</source>
        <translation>commitIndex 增大的地方没有唤醒应用条目的 goroutine，或者它被阻塞了。</translation>
    </message>
    <message>
        <source>lastApplied after a restart</source>
        <translation>重启后的 lastApplied</translation>
    </message>
    <message>
        <source>Set lastApplied and commitIndex to the last index of the snapshot when you read the saved state.</source>
        <translation>读取已持久化的状态时，将 lastApplied 和 commitIndex 设为快照的最后一个索引。</translation>
    </message>
    <message>
        <source>A refusal does not lower nextIndex, or the follower&apos;s hint leads to the same index again.</source>
        <translation>拒绝没有使 nextIndex 降低，或者跟随者的提示又指向同一个索引。</translation>
    </message>
    <message>
        <source>leaderCommit is sent</source>
        <translation>发送 leaderCommit</translation>
    </message>
    <message>
        <source>LeaderCommit is not filled in, or its name begins with a small letter.</source>
        <translation>没有填写 LeaderCommit，或者它的名称以小写字母开头。</translation>
    </message>
    <message>
        <source>Followers commit</source>
        <translation>跟随者提交</translation>
    </message>
    <message>
        <source>The handler returns early for heartbeats, before it looks at leaderCommit.</source>
        <translation>处理函数对心跳提前返回，没有查看 leaderCommit。</translation>
    </message>
    <message>
        <source>The leader commits</source>
        <translation>领导者提交</translation>
    </message>
    <message>
        <source>Silent server</source>
        <translation>服务器无回复</translation>
    </message>
    <message>
        <source>Its lock is never released: it sends on applyCh or calls another server with the lock, or an Unlock is missing.</source>
        <translation>它的锁始终没有释放：持锁向 applyCh 发送或调用其他服务器，或者缺少 Unlock。</translation>
    </message>
    <message>
        <source>Timeouts and heartbeats</source>
        <translation>超时与心跳</translation>
    </message>
    <message>
        <source>The election timeout is too short, or heartbeats are sent too rarely. The timeout has to last several heartbeats.</source>
        <translation>选举超时太短，或者心跳发送得太少。超时必须长达数个心跳间隔。</translation>
    </message>
    <message>
        <source>Many messages</source>
        <translation>消息过多</translation>
    </message>
    <message>
        <source>The heartbeat loop sleeps too little. The labs allow ten heartbeats per second.</source>
        <translation>心跳循环休眠得太短。实验允许每秒十次心跳。</translation>
    </message>
    <message>
        <source>Slow backtracking</source>
        <translation>回退缓慢</translation>
    </message>
    <message>
        <source>Figure 2 allows this, but it is too slow for the labs. Let the follower name the conflicting term and its first index.</source>
        <translation>图 2 允许这样做，但对实验来说太慢。请让跟随者告知冲突的任期及其第一个索引。</translation>
    </message>
    <message>
        <source>No leader</source>
        <translation>没有领导者</translation>
    </message>
    <message>
        <source>Entry not committed</source>
        <translation>条目未提交</translation>
    </message>
    <message>
        <source>The handler changes the role only for a newer term. An equal term has to end the candidacy too.</source>
        <translation>处理函数只在任期更新时才改变角色。任期相同也必须结束候选者身份。</translation>
    </message>
    <message>
        <source>Set the timer only for a request of the current leader, a granted vote, and the start of an election.</source>
        <translation>只在收到当前领导者的请求、投出选票和发起选举时设置计时器。</translation>
    </message>
    <message>
        <source>Set-up</source>
        <translation>配置</translation>
    </message>
    <message>
        <source>%1 replies success, and has not stored entry %2</source>
        <translation>%1 回复成功，却没有存储条目 %2</translation>
    </message>
    <message>
        <source>%1 replies success, and its entry %2 is of term %3 instead of term %4</source>
        <translation>%1 回复成功，但它的条目 %2 属于任期 %3 而不是任期 %4</translation>
    </message>
    <message>
        <source>The leader does not have these entries, so no harm is done this time</source>
        <translation>领导者没有这些条目，所以这次没有造成损害</translation>
    </message>
    <message>
        <source>%1 deletes %2 without a conflict with the request</source>
        <translation>%1 删除了%2，但与请求并无冲突</translation>
    </message>
    <message>
        <source>%1 sets commitIndex to %2, although its log does not match the request</source>
        <translation>%1 将 commitIndex 设为 %2，尽管它的日志与请求不匹配</translation>
    </message>
    <message>
        <source>%1 applies the snapshot up to %2</source>
        <translation>%1 应用截至 %2 的快照</translation>
    </message>
    <message>
        <source>%1 applies a snapshot up to %2 after entry %3</source>
        <translation>%1 在条目 %3 之后应用了截至 %2 的快照</translation>
    </message>
    <message>
        <source>%1 applies index 0, and the first entry has index 1</source>
        <translation>%1 应用了索引 0，而第一个条目的索引是 1</translation>
    </message>
    <message>
        <source>%1 applies entry %2 after entry %3</source>
        <translation>%1 在条目 %3 之后应用了条目 %2</translation>
    </message>
    <message>
        <source>%1 applies entry %2 before the snapshot up to %3</source>
        <translation>%1 在截至 %3 的快照之前应用了条目 %2</translation>
    </message>
    <message>
        <source>%1 applies entry %2 before entry %3</source>
        <translation>%1 在条目 %3 之前应用了条目 %2</translation>
    </message>
    <message>
        <source>%1 restarts without its snapshot up to %2</source>
        <translation>%1 重启后没有截至 %2 的快照</translation>
    </message>
    <message>
        <source>%1 saves its state and erases the saved snapshot up to %2</source>
        <translation>%1 持久化状态时抹掉了已持久化的截至 %2 的快照</translation>
    </message>
    <message>
        <source>%1 drops the entries up to %2, and does not save the snapshot</source>
        <translation>%1 丢弃了截至 %2 的条目，却没有持久化快照</translation>
    </message>
    <message>
        <source>These entries are committed already, so no harm is done this time</source>
        <translation>这些条目已经提交，所以这次没有造成损害</translation>
    </message>
    <message>
        <source>§6 allows this while a server has a leader, but the labs do not expect it</source>
        <translation>服务器有领导者时 §6 允许这样做，但实验不期望如此</translation>
    </message>
    <message>
        <source>%1 sends the request to %2 in the older term %3; this section handles its reply</source>
        <translation>%1 在较旧的任期 %3 向 %2 发送请求；此临界区处理的是它的回复</translation>
    </message>
    <message>
        <source>%1 reaches this state, and other servers rely on it</source>
        <translation>%1 到达此状态，其他服务器依赖于它</translation>
    </message>
    <message>
        <source>%1 lowers currentTerm from %2 to %3</source>
        <translation>%1 将 currentTerm 从 %2 降到 %3</translation>
    </message>
    <message>
        <source>%1 lowers commitIndex from %2 to %3</source>
        <translation>%1 将 commitIndex 从 %2 降到 %3</translation>
    </message>
    <message>
        <source>%1 commits entry %2 of term %3, and %4 has committed one of term %5 at that index</source>
        <translation>%1 提交了任期 %3 的条目 %2，而 %4 已在该索引提交了任期 %5 的条目</translation>
    </message>
    <message>
        <source>%1 votes for %2</source>
        <translation>%1 投票给 %2</translation>
    </message>
    <message>
        <source>%1 clears votedFor in term %2, so it could vote again: it has voted for %3 in that term</source>
        <translation>%1 在任期 %2 清除了 votedFor，因而可能再次投票：它在该任期已投票给 %3</translation>
    </message>
    <message>
        <source>%1 refuses %2 its vote in term %3, in which it has not voted: votedFor is still %4 from an earlier term</source>
        <translation>%1 在任期 %3 拒绝投票给 %2，但它在该任期并未投票：votedFor 仍是更早任期的 %4</translation>
    </message>
    <message>
        <source>%1 sets votedFor to %2</source>
        <translation>%1 将 votedFor 设为 %2</translation>
    </message>
    <message>
        <source>%1 enters term %2 and keeps votedFor</source>
        <translation>%1 进入任期 %2，却保留了 votedFor</translation>
    </message>
    <message>
        <source>%1 refuses %2 its vote in term %3, although it has not voted and the log of %2 is up to date</source>
        <translation>%1 在任期 %3 拒绝投票给 %2，尽管它尚未投票且 %2 的日志足够新</translation>
    </message>
    <message>
        <source>%1 becomes leader of term %2, which %3 has won already</source>
        <translation>%1 成为任期 %2 的领导者，而 %3 已赢得该任期</translation>
    </message>
    <message>
        <source>%1 becomes leader</source>
        <translation>%1 成为领导者</translation>
    </message>
    <message>
        <source>%1 votes for %2 and does not set its timer; %3 later it starts an election</source>
        <translation>%1 投票给 %2，却没有设置计时器；%3 后它发起了选举</translation>
    </message>
    <message>
        <source>%1 gets a message of its leader %2 and does not set its timer; %3 later it starts an election</source>
        <translation>%1 收到领导者 %2 的消息，却没有设置计时器；%3 后它发起了选举</translation>
    </message>
    <message>
        <source>%1 starts an election</source>
        <translation>%1 发起选举</translation>
    </message>
    <message>
        <source>All replies are empty where Got records them, and filled in where they arrive</source>
        <translation>所有回复在 Got 记录时都是空的，到达时却有内容</translation>
    </message>
    <message>
        <source>The test complains about the order on applyCh, which is not recorded</source>
        <translation>测试报告 applyCh 的顺序有误，但 applyCh 未被记录</translation>
    </message>
    <message>
        <source>A new server has an entry in term 0, so Log includes the dummy entry</source>
        <translation>新服务器在任期 0 就有条目，可见 Log 包含了占位条目</translation>
    </message>
    <message>
        <source>Entries are sent, but the recorded Log is always empty</source>
        <translation>有条目被发送，但记录的 Log 始终为空</translation>
    </message>
    <message>
        <source>Every entry is recorded with term 0</source>
        <translation>所有条目记录的任期都是 0</translation>
    </message>
    <message>
        <source>%1 is handled, but Call never records that it is sent</source>
        <translation>%1 被处理了，但 Call 从未记录它的发送</translation>
    </message>
    <message>
        <source>%1 is answered, but Got never records that it is handled</source>
        <translation>%1 得到了回复，但 Got 从未记录它的处理</translation>
    </message>
    <message>
        <source>The log of %1 shrinks at its front, as after a snapshot, but First is not given</source>
        <translation>%1 的日志像创建快照后那样从前端缩短，但没有给出 First</translation>
    </message>
    <message>
        <source>The entries of %1 move by one index as it takes a snapshot, so First is off by one</source>
        <translation>%1 创建快照时条目移动了一个索引，可见 First 差了一</translation>
    </message>
    <message>
        <source>commitIndex of %1 goes from %2 to %3 as it takes a snapshot, so it counts from the snapshot</source>
        <translation>%1 创建快照时 commitIndex 从 %2 变为 %3，可见它是从快照起计数的</translation>
    </message>
    <message>
        <source>%1 restarts with an empty state and has its old one in the next section, so Watch comes before readPersist</source>
        <translation>%1 以空状态重启，在下一个临界区又有了原来的状态，可见 Watch 位于 readPersist 之前</translation>
    </message>
    <message>
        <source>The recording begins in term %1: without Killed, each restart begins a new file</source>
        <translation>记录从任期 %1 开始：没有 Killed 时，每次重启都会开始一个新文件</translation>
    </message>
    <message>
        <source>A call of the test at %1 has not returned: it waits in %2 (%3)</source>
        <translation>测试在 %1 的调用没有返回：它在 %2 中等待（%3）</translation>
    </message>
    <message>
        <source>Call does not return</source>
        <translation>调用没有返回</translation>
    </message>
    <message>
        <source>A tester also calls a server that it has killed. Nobody reads its channels then, or its lock is held by a send on applyCh.</source>
        <translation>测试程序也会调用已被它终止的服务器。这时没有人读取它的通道，或者它的锁被一次向 applyCh 的发送占用。</translation>
    </message>
    <message>
        <source>Leave out the dummy entry</source>
        <translation>去掉占位条目</translation>
    </message>
    <message>
        <source>Give the index of the first entry in the log</source>
        <translation>给出日志中第一个条目的索引</translation>
    </message>
    <message>
        <source>Give the entries themselves, not an object around them</source>
        <translation>给出条目本身，而不是包含它们的对象</translation>
    </message>
    <message>
        <source>Give the term of each entry</source>
        <translation>给出每个条目的任期</translation>
    </message>
    <message>
        <source>Give indexes of the whole log</source>
        <translation>给出整个日志中的索引</translation>
    </message>
    <message>
        <source>Record it where it is sent</source>
        <translation>在发送它的地方记录它</translation>
    </message>
    <message>
        <source>Record it in the thread that locks to handle it</source>
        <translation>在加锁处理它的线程中记录它</translation>
    </message>
    <message>
        <source>Give the reply itself, not a copy</source>
        <translation>给出回复本身，而不是副本</translation>
    </message>
    <message>
        <source>Record that a server is stopped</source>
        <translation>记录服务器已停止</translation>
    </message>
    <message>
        <source>Begin to record only after the state has been read from the disk</source>
        <translation>从磁盘读出状态之后再开始记录</translation>
    </message>
    <message>
        <source>Record each entry and snapshot that goes to the state machine</source>
        <translation>记录交给状态机的每个条目和快照</translation>
    </message>
    <message>
        <source>The program counts entries from 0. Its fields are quoted as it sends them, and other indexes count from 1.</source>
        <translation>该程序的条目从 0 开始编号。消息字段按其发送的原值引用，其他索引从 1 开始。</translation>
    </message>
    <message>
        <source>%1 starts an election in term %2, and asks nobody for a vote</source>
        <translation>%1 在任期 %2 发起选举，但没有向任何服务器请求投票</translation>
    </message>
    <message>
        <source>%1 has %2 of %3 votes in term %4, and does not become leader</source>
        <translation>%1 在任期 %4 得到 %3 票中的 %2 票，却没有成为领导者</translation>
    </message>
    <message>
        <source>Several servers start their elections at the same time in %1 terms, and split the votes</source>
        <translation>多台服务器在 %1 个任期中同时发起选举，导致选票被瓜分</translation>
    </message>
    <message>
        <source>%1 refuses, since the request describes an older log</source>
        <translation>%1 拒绝，因为请求所描述的日志较旧</translation>
    </message>
    <message>
        <source>no leader is ever elected</source>
        <translation>始终没有选出领导者</translation>
    </message>
    <message>
        <source>no leader reaches a majority from here on</source>
        <translation>从此时起没有领导者能联系到多数派</translation>
    </message>
    <message>
        <source>%1 starts an election, although it is connected to a leader</source>
        <translation>%1 虽与领导者连通，却发起了选举</translation>
    </message>
    <message>
        <source>leaders keep losing their terms: %1 are elected in the last %2</source>
        <translation>领导者不断失去任期：最后 %2 内选出了 %1 个</translation>
    </message>
    <message>
        <source>the leader %1 does not commit entry %2, which %3 of %4 servers have</source>
        <translation>领导者 %1 没有提交条目 %2，%4 台服务器中有 %3 个拥有它</translation>
    </message>
    <message>
        <source>%1 does not commit entry %2, which it has and its leader %3 has committed</source>
        <translation>%1 没有提交条目 %2，尽管它拥有该条目且领导者 %3 已提交</translation>
    </message>
    <message>
        <source>%1 lacks entry %2, which its leader %3 has committed</source>
        <translation>%1 缺少其领导者 %3 已提交的条目 %2</translation>
    </message>
    <message>
        <source>%1 keeps refusing the requests of its leader %2</source>
        <translation>%1 一直拒绝其领导者 %2 的请求</translation>
    </message>
    <message>
        <source>%1 has committed entry %2 and does not apply it</source>
        <translation>%1 已提交条目 %2，却没有应用它</translation>
    </message>
    <message>
        <source>the leader %1 does not have the command in its log</source>
        <translation>领导者 %1 的日志中没有该命令</translation>
    </message>
    <message>
        <source>the test does not see %1 as leader of term %2</source>
        <translation>测试没有看到 %1 是任期 %2 的领导者</translation>
    </message>
    <message>
        <source>the test does not see entry %2, which the leader %1 and the servers that it reaches have committed</source>
        <translation>测试没有看到条目 %2，而领导者 %1 及其能联系到的服务器都已提交它</translation>
    </message>
    <message>
        <source>an entry without a command</source>
        <translation>一个不含命令的条目</translation>
    </message>
    <message>
        <source>Start returns an index that the test does not expect; the log of %1 ends at %2 and begins with %3</source>
        <translation>Start 返回的索引不符合测试的预期；%1 的日志止于 %2，开头是 %3</translation>
    </message>
    <message>
        <source>%1 leads term %2 and reaches a majority, so GetState does not tell the test, or the test has cut it off just now</source>
        <translation>%1 是任期 %2 的领导者且能联系到多数派，因此要么 GetState 没有如实告知测试，要么测试刚刚将它断开</translation>
    </message>
    <message>
        <source>%1 has committed entry %2, and does not send it to the service</source>
        <translation>%1 已提交条目 %2，却没有把它发送给服务</translation>
    </message>
    <message>
        <source>%1 appends the command as entry %2, and it is applied with that index: Start returns another index, or ApplyMsg lacks the command or CommandValid</source>
        <translation>%1 把命令追加为条目 %2，该条目也以此索引被应用：要么 Start 返回了别的索引，要么 ApplyMsg 缺少命令或 CommandValid</translation>
    </message>
    <message>
        <source>%1 appends the command as entry %2: Start returns another index, or the entry is not sent on applyCh with that index</source>
        <translation>%1 把命令追加为条目 %2：要么 Start 返回了别的索引，要么该条目没有以此索引发送到 applyCh</translation>
    </message>
    <message>
        <source>Election timeouts expire after about %1</source>
        <translation>选举超时约 %1 后就到期</translation>
    </message>
    <message>
        <source>Followers start elections about %1 after a request of their leader, and have waited %2 for earlier ones: the request does not set their timer</source>
        <translation>跟随者在收到领导者请求约 %1 后就发起选举，而此前的请求间隔为 %2：该请求没有重置它们的计时器</translation>
    </message>
    <message>
        <source>%1 sends a heartbeat to each follower every %2</source>
        <translation>%1 每隔 %2 向每个跟随者发送一次心跳</translation>
    </message>
    <message>
        <source>because %1</source>
        <translation>因为 %1</translation>
    </message>
    <message>
        <source>possibly because %1</source>
        <translation>可能因为 %1</translation>
    </message>
    <message>
        <source>The first time: %1</source>
        <translation>第一次：%1</translation>
    </message>
    <message>
        <source>Called from %1</source>
        <translation>调用自 %1</translation>
    </message>
    <message>
        <source>no entries</source>
        <translation>无条目</translation>
    </message>
    <message>
        <source>The cause</source>
        <translation>原因</translation>
    </message>
    <message>
        <source>A possible cause</source>
        <translation>可能的原因</translation>
    </message>
    <message>
        <source>No finding explains this failure</source>
        <translation>没有哪项发现能解释这次失败</translation>
    </message>
    <message>
        <source>%1 sets %2</source>
        <translation>%1 设置 %2</translation>
    </message>
    <message>
        <source>reply (%1)</source>
        <translation>回复（%1）</translation>
    </message>
    <message>
        <source>reply (%1), which does not arrive</source>
        <translation>回复（%1），但未送达</translation>
    </message>
    <message>
        <source>no reply</source>
        <translation>无回复</translation>
    </message>
    <message>
        <source>The test printed: %1</source>
        <translation>测试输出：%1</translation>
    </message>
    <message>
        <source>%1 sends %3, and %2 receives %4</source>
        <translation>%1 发送的是 %3，%2 收到的却是 %4</translation>
    </message>
    <message>
        <source>%2 replies %3, and %1 receives %4</source>
        <translation>%2 回复的是 %3，%1 收到的却是 %4</translation>
    </message>
    <message>
        <source>%1 answers %2 with term %3, and its currentTerm is %4</source>
        <translation>%1 以任期 %3 回复 %2，而它的 currentTerm 是 %4</translation>
    </message>
    <message>
        <source>%1 sets votedFor to %2, and replies voteGranted false</source>
        <translation>%1 把 votedFor 设为 %2，却回复 voteGranted false</translation>
    </message>
    <message>
        <source>%1 stores the entries of %2, and replies success false</source>
        <translation>%1 存储了 %2 的条目，却回复 success false</translation>
    </message>
    <message>
        <source>A field is neither sent nor saved: %1</source>
        <translation>有一个字段既不会被发送也不会被持久化：%1</translation>
    </message>
    <message>
        <source>%1 accepts it; its own log ends at %2 in term %3</source>
        <translation>%1 接受了它；自己的日志止于 %2，任期为 %3</translation>
    </message>
    <message>
        <source>%1 refuses it; its own log ends at %2 in term %3</source>
        <translation>%1 拒绝了它；自己的日志止于 %2，任期为 %3</translation>
    </message>
    <message>
        <source>%1 sends %2 in the name of %3</source>
        <translation>%1 以 %3 的名义发送 %2</translation>
    </message>
    <message>
        <source>%1 asks for votes in term %2, and has not increased currentTerm</source>
        <translation>%1 在任期 %2 请求投票，却没有增加 currentTerm</translation>
    </message>
    <message>
        <source>%1 sends %2 with term %3, and its currentTerm is %4</source>
        <translation>%1 以任期 %3 发送 %2，而它的 currentTerm 是 %4</translation>
    </message>
    <message>
        <source>%1 sends %2 with term %3, in which it is not a candidate</source>
        <translation>%1 以任期 %3 发送 %2，但它在该任期不是候选者</translation>
    </message>
    <message>
        <source>%1 sends %2 with term %3, in which it is not the leader</source>
        <translation>%1 以任期 %3 发送 %2，但它在该任期不是领导者</translation>
    </message>
    <message>
        <source>%1 sends lastLogTerm %2, and its log ends with term %3</source>
        <translation>%1 发送 lastLogTerm %2，而它最后一个条目的任期是 %3</translation>
    </message>
    <message>
        <source>%1 sends lastLogIndex %2 instead of %3, the index of its last entry</source>
        <translation>%1 发送 lastLogIndex %2，而它最后一个条目的索引是 %3</translation>
    </message>
    <message>
        <source>%1 sends prevLogIndex %2, which is not an index of its log</source>
        <translation>%1 发送 prevLogIndex %2，但它的日志中没有这个索引</translation>
    </message>
    <message>
        <source>%1 sends prevLogTerm %2 with prevLogIndex %3, and that entry is of term %4</source>
        <translation>%1 发送 prevLogTerm %2 和 prevLogIndex %3，而该条目的任期是 %4</translation>
    </message>
    <message>
        <source>%1 sends an entry for index %2, and its log ends at %5</source>
        <translation>%1 为索引 %2 发送条目，而它的日志止于 %5</translation>
    </message>
    <message>
        <source>%1 sends an entry of term %3 for index %2, and its own is of term %4</source>
        <translation>%1 为索引 %2 发送任期 %3 的条目，而它自己的条目属于任期 %4</translation>
    </message>
    <message>
        <source>%1 sends leaderCommit %2, and its commitIndex is %3</source>
        <translation>%1 发送 leaderCommit %2，而它的 commitIndex 是 %3</translation>
    </message>
    <message>
        <source>%1 sends lastIncludedIndex %2, and its snapshot ends at %3</source>
        <translation>%1 发送 lastIncludedIndex %2，而它的快照止于 %3</translation>
    </message>
    <message>
        <source>%1 sends lastIncludedTerm %2, and that entry is of term %3</source>
        <translation>%1 发送 lastIncludedTerm %2，而该条目的任期是 %3</translation>
    </message>
    <message>
        <source>The program crashes in %1: %2</source>
        <translation>程序在 %1 中崩溃：%2</translation>
    </message>
    <message>
        <source>%1 and %2 call each other while they hold their locks, and neither call returns</source>
        <translation>%1 和 %2 在持有锁时互相调用，两个调用都没有返回</translation>
    </message>
    <message>
        <source>%1 replies (%2)</source>
        <translation>%1 回复（%2）</translation>
    </message>
    <message>
        <source>%1 refuses prevLogIndex %2 again and again, although its log matches the request</source>
        <translation>%1 反复拒绝 prevLogIndex %2，尽管它的日志与请求匹配</translation>
    </message>
    <message>
        <source>%1 sends prevLogIndex %2 again and again, and its nextIndex for %3 is %4</source>
        <translation>%1 反复发送 prevLogIndex %2，而它为 %3 记录的 nextIndex 是 %4</translation>
    </message>
    <message>
        <source>%1 has acknowledged %2, and its matchIndex is %3</source>
        <translation>%1 已确认到 %2，而它的 matchIndex 是 %3</translation>
    </message>
    <message>
        <source>%1 leads for %2, and no leader ever sends a heartbeat to another server</source>
        <translation>%1 担任领导者 %2，但从未有领导者向其他服务器发送心跳</translation>
    </message>
    <message>
        <source>%1 leads, and sends no heartbeat to %2 for %3 while its last call to %2 is unanswered</source>
        <translation>%1 是领导者，在对 %2 的上一次调用未获回复期间，有 %3 没有向 %2 发送心跳</translation>
    </message>
    <message>
        <source>%1 leads, and sends no heartbeat to %2 for %3 while a call to %4 is unanswered</source>
        <translation>%1 是领导者，在对 %4 的调用未获回复期间，有 %3 没有向 %2 发送心跳</translation>
    </message>
    <message>
        <source>%1 leads, and sends no heartbeat to %2 for %3</source>
        <translation>%1 是领导者，却有 %3 没有向 %2 发送心跳</translation>
    </message>
    <message>
        <source>%1 sets nextIndex of %2 to %3, and its log ends at %4</source>
        <translation>%1 把 %2 的 nextIndex 设为 %3，而它的日志止于 %4</translation>
    </message>
    <message>
        <source>nextIndex of %1 is %2</source>
        <translation>%1 的 nextIndex 是 %2</translation>
    </message>
    <message>
        <source>%1 does not send entry %3 to %2 for %4, although %2 accepts its requests</source>
        <translation>%1 有 %4 没有向 %2 发送条目 %3，尽管 %2 接受它的请求</translation>
    </message>
    <message>
        <source>%1 sends the snapshot up to %3 again and again for %4, and does not go on although %2 answers</source>
        <translation>%1 在 %4 内反复发送截至 %3 的快照，尽管 %2 已回复，仍不继续</translation>
    </message>
    <message>
        <source>%2 gets the snapshot up to %3 again and again for %4, and does not install it</source>
        <translation>%2 在 %4 内反复收到截至 %3 的快照，却没有安装它</translation>
    </message>
    <message>
        <source>%1 restarts with lastApplied %2, and its snapshot ends at %3</source>
        <translation>%1 重启时 lastApplied 为 %2，而它的快照止于 %3</translation>
    </message>
    <message>
        <source>%1 gets no request of a leader for %2, and starts no election</source>
        <translation>%1 有 %2 没有收到领导者的请求，却没有发起选举</translation>
    </message>
    <message>
        <source>handles %1 from %2</source>
        <translation>处理来自 %2 的 %1</translation>
    </message>
    <message>
        <source>accepts %1 from %2</source>
        <translation>接受来自 %2 的 %1</translation>
    </message>
    <message>
        <source>rejects %1 from %2</source>
        <translation>拒绝来自 %2 的 %1</translation>
    </message>
    <message>
        <source>deletes %1</source>
        <translation>删除%1</translation>
    </message>
    <message>
        <source>its log ends at %1</source>
        <translation>它的日志止于 %1</translation>
    </message>
    <message>
        <source>sets matchIndex of %1 to %2</source>
        <translation>把 %1 的 matchIndex 设为 %2</translation>
    </message>
    <message>
        <source>gets a refusal from %1</source>
        <translation>被 %1 拒绝</translation>
    </message>
    <message>
        <source>gets a refusal from %1, and sets its nextIndex to %2</source>
        <translation>被 %1 拒绝，并把它的 nextIndex 设为 %2</translation>
    </message>
    <message>
        <source>becomes leader of term %1 with %2 of %3 votes</source>
        <translation>以 %3 票中的 %2 票成为任期 %1 的领导者</translation>
    </message>
    <message>
        <source>becomes leader of term %1</source>
        <translation>成为任期 %1 的领导者</translation>
    </message>
    <message>
        <source>commits %1, stored on %2</source>
        <translation>提交%1，已存储于 %2</translation>
    </message>
    <message>
        <source>The leader counts itself twice, or takes less than a majority for one.</source>
        <translation>领导者把自己计算了两次，或把不足多数当成了多数派。</translation>
    </message>
    <message>
        <source>Log Matching</source>
        <translation>日志匹配</translation>
    </message>
    <message>
        <source>A leader appends in its term</source>
        <translation>领导者在自己的任期内追加</translation>
    </message>
    <message>
        <source>Messages arrive as sent</source>
        <translation>消息按原样送达</translation>
    </message>
    <message>
        <source>The name of the field begins with a small letter, so Go does not send it.</source>
        <translation>该字段名以小写字母开头，所以 Go 不会发送它。</translation>
    </message>
    <message>
        <source>Fields are exported</source>
        <translation>字段须导出</translation>
    </message>
    <message>
        <source>Fields of a request</source>
        <translation>请求的字段</translation>
    </message>
    <message>
        <source>The request is filled in after the lock was released, when the state had changed.</source>
        <translation>请求是在释放锁之后填写的，那时状态已经改变。</translation>
    </message>
    <message>
        <source>Fields of a reply</source>
        <translation>回复的字段</translation>
    </message>
    <message>
        <source>The handler returns on this path before it has filled in the reply.</source>
        <translation>处理函数在这条路径上尚未填写回复就返回了。</translation>
    </message>
    <message>
        <source>Matching entries are accepted</source>
        <translation>接受匹配的条目</translation>
    </message>
    <message>
        <source>Snapshots are installed</source>
        <translation>安装快照</translation>
    </message>
    <message>
        <source>A majority wins</source>
        <translation>获得多数即当选</translation>
    </message>
    <message>
        <source>The candidate waits for more than a majority, or does not count its own vote.</source>
        <translation>候选者等待的票数超过多数，或没有计入自己的一票。</translation>
    </message>
    <message>
        <source>Elections start</source>
        <translation>发起选举</translation>
    </message>
    <message>
        <source>The leader sends heartbeats</source>
        <translation>领导者发送心跳</translation>
    </message>
    <message>
        <source>A round waits for all replies. Call each follower in a goroutine of its own, and do not wait for it.</source>
        <translation>每一轮都等待所有回复。请在单独的 goroutine 中调用每个跟随者，并且不要等待它。</translation>
    </message>
    <message>
        <source>The leader sends entries</source>
        <translation>领导者发送条目</translation>
    </message>
    <message>
        <source>nextIndex is in the log</source>
        <translation>nextIndex 在日志范围内</translation>
    </message>
    <message>
        <source>Only a newer term ends a role</source>
        <translation>只有更高的任期才结束角色</translation>
    </message>
    <message>
        <source>The leader waits for more than a majority, or does not count itself.</source>
        <translation>领导者等待的确认超过多数，或没有计入自己。</translation>
    </message>
    <message>
        <source>Split votes</source>
        <translation>选票瓜分</translation>
    </message>
    <message>
        <source>The election timeouts are not random, or not drawn again for each election.</source>
        <translation>选举超时不是随机的，或没有在每次选举时重新抽取。</translation>
    </message>
    <message>
        <source>Start returns the index</source>
        <translation>Start 返回索引</translation>
    </message>
    <message>
        <source>GetState tells the role</source>
        <translation>GetState 告知角色</translation>
    </message>
    <message>
        <source>Crash</source>
        <translation>崩溃</translation>
    </message>
    <message>
        <source>%1 refuses a request that begins at the start of the log</source>
        <translation>%1 拒绝了一个从日志开头开始的请求</translation>
    </message>
    <message>
        <source>%1 appends “%4” as entry %2 of term %3, and had “%5” there in the same term before its restart</source>
        <translation>%1 把“%4”追加为任期 %3 的条目 %2，而它重启前在同一位置、同一任期存的是“%5”</translation>
    </message>
    <message>
        <source>%1 stores “%4” as entry %2, and %3 has “%5” there in the same term</source>
        <translation>%1 把“%4”存为条目 %2，而 %3 在同一位置、同一任期存的是“%5”</translation>
    </message>
    <message>
        <source>%1 gets a snapshot up to %2, and takes it for one up to %3</source>
        <translation>%1 收到截至 %2 的快照，却把它当作截至 %3 的快照</translation>
    </message>
    <message>
        <source>%1 gets a snapshot up to %2, and does not install it</source>
        <translation>%1 收到截至 %2 的快照，却没有安装它</translation>
    </message>
    <message>
        <source>%1 leads term %2, and appends entry %3 with term %4</source>
        <translation>%1 是任期 %2 的领导者，却以任期 %4 追加条目 %3</translation>
    </message>
    <message>
        <source>%1 is not the leader of term %2, and appends entry %3 of its own</source>
        <translation>%1 不是任期 %2 的领导者，却自行追加了条目 %3</translation>
    </message>
    <message>
        <source>%1 gets a message of term %2, and goes to term %3</source>
        <translation>%1 收到任期 %2 的消息，却进入了任期 %3</translation>
    </message>
    <message>
        <source>%1 sends a request to itself, and becomes follower when it arrives</source>
        <translation>%1 向自己发送请求，并在收到时成为跟随者</translation>
    </message>
    <message>
        <source>%1 becomes follower in term %2 for a message of term %3</source>
        <translation>%1 因任期 %3 的消息而在任期 %2 成为跟随者</translation>
    </message>
    <message>
        <source>All servers have this entry, so no harm is done this time</source>
        <translation>所有服务器都拥有该条目，所以这次没有造成损害</translation>
    </message>
    <message>
        <source>%1 restarts with a snapshot up to %2, and had one up to %3</source>
        <translation>%1 重启时快照截至 %2，而此前的快照截至 %3</translation>
    </message>
    <message>
        <source>%1 changes its state, and restarts with the one from before this section</source>
        <translation>%1 改变了状态，重启后却回到了这个临界区之前的状态</translation>
    </message>
    <message>
        <source>%1 is no candidate any more, so no harm is done this time</source>
        <translation>%1 已不再是候选者，所以这次没有造成损害</translation>
    </message>
    <message>
        <source>%1 leads term %2 and changes its own log: its length was %3 and is %4</source>
        <translation>%1 是任期 %2 的领导者，却更改了自己的日志：原有 %3 个条目，现有 %4 个</translation>
    </message>
    <message>
        <source>%1 keeps %2 behind its snapshot</source>
        <translation>%1 在快照之后还保留着%2</translation>
    </message>
    <message>
        <source>%1 keeps %2, and no server ever shortens its log</source>
        <translation>%1 保留着%2，而且没有服务器缩短过日志</translation>
    </message>
    <message>
        <source>%1 (the recording lacks what they need)</source>
        <translation>%1（记录缺少它们所需的内容）</translation>
    </message>
    <message>
        <source>%1 (the recording lacks %2)</source>
        <translation>%1（记录缺少 %2）</translation>
    </message>
    <message>
        <source>Snapshots shorten the log</source>
        <translation>快照缩短日志</translation>
    </message>
    <message>
        <source>Snapshot() returns without dropping the entries up to its index.</source>
        <translation>Snapshot() 没有删除其索引及之前的条目就返回了。</translation>
    </message>
    <message>
        <source>%1 stores an entry of term %4 as entry %2, and its leader %3 has one of term %5 there</source>
        <translation>%1 把任期 %4 的条目存储为条目 %2，而其领导者 %3 在该处的条目属于任期 %5</translation>
    </message>
    <message>
        <source>%1 appends entries that it has already: after prevLogIndex %4, its log ends at %2 instead of at most %3</source>
        <translation>%1 追加了已有的条目：处理 prevLogIndex %4 之后，它的日志止于 %2，而最多应止于 %3</translation>
    </message>
    <message>
        <source>the number of entries in AppendEntries</source>
        <translation>AppendEntries 中的条目数</translation>
    </message>
    <message>
        <source>Entries count from 1 here, and from 0 in the program and its messages</source>
        <translation>这里的条目从 1 开始编号，程序及其消息中则从 0 开始</translation>
    </message>
    <message>
        <source>%1 stores entry %2 of term %3 behind one of term %4, and %5 has stored it behind one of term %6</source>
        <translation>%1 把任期 %3 的条目 %2 存储在任期 %4 的条目之后，而 %5 把它存储在任期 %6 的条目之后</translation>
    </message>
    <message>
        <source>one text for a command: entry %1 is “%2” on %3, and “%4” on %5</source>
        <translation>命令的统一文本：条目 %1 在 %3 上是“%2”，在 %5 上是“%4”</translation>
    </message>
    <message>
        <source>%1 replaces its committed entry %2 by one of term %3, and %4 has committed one of term %5 at that index</source>
        <translation>%1 用任期 %3 的条目替换了已提交的条目 %2，而 %4 已在该索引提交了任期 %5 的条目</translation>
    </message>
    <message>
        <source>%1 is elected in term %2 without entry %3, which %4 commits in term %5</source>
        <translation>%1 在任期 %2 当选，却没有 %4 在任期 %5 提交的条目 %3</translation>
    </message>
    <message>
        <source>%1 does not raise nextIndex for %2, which refuses prevLogIndex %3 again and again: %4 times in %5</source>
        <translation>%1 没有提高 %2 的 nextIndex，而后者一再拒绝 prevLogIndex %3：%5 内 %4 次</translation>
    </message>
    <message>
        <source>Leader Completeness</source>
        <translation>领导者完整性</translation>
    </message>
    <message>
        <source>Set matchIndex to %1 after an election, and to prevLogIndex + len(entries) of the request that was accepted.</source>
        <translation>选举后把 matchIndex 设为 %1，请求被接受后设为该请求的 prevLogIndex + len(entries)。</translation>
    </message>
    <message>
        <source>A refusal changes nextIndex</source>
        <translation>被拒绝后调整 nextIndex</translation>
    </message>
    <message>
        <source>%1 becomes leader with matchIndex %3 for %2 instead of %4</source>
        <translation>%1 成为领导者时，%2 的 matchIndex 是 %3 而不是 %4</translation>
    </message>
    <message>
        <source>the term of %1</source>
        <translation>%1 的任期</translation>
    </message>
    <message>
        <source>the term of a reply</source>
        <translation>回复的任期</translation>
    </message>
    <message>
        <source>%1 enters term %2; the recording does not show that another server relies on it</source>
        <translation>%1 进入任期 %2；记录中没有其他服务器依赖该任期的迹象</translation>
    </message>
</context>
<context>
    <name>RepairCase</name>
    <message>
        <source>%1 is the new leader. How does it repair the log of %2?</source>
        <translation>%1 是新的领导者。它如何修复 %2 的日志？</translation>
    </message>
    <message>
        <source>%1 has just been elected, and has appended entry %2. Its nextIndex for %3 is %2. Each AppendEntries carries all entries from nextIndex on. After a rejection, the leader skips entries as in §5.3:</source>
        <translation>%1 刚刚当选，并追加了条目 %2。它为 %3 记录的 nextIndex 是 %2。每条 AppendEntries 携带从 nextIndex 起的所有条目。被拒绝后，领导者按 §5.3 跳过条目：</translation>
    </message>
    <message>
        <source>If the follower&apos;s log is too short, nextIndex goes to just after its end.</source>
        <translation>如果跟随者的日志太短，nextIndex 退到其末尾之后。</translation>
    </message>
    <message>
        <source>Otherwise nextIndex goes to the follower&apos;s first entry of the conflicting term.</source>
        <translation>否则，nextIndex 退到跟随者在冲突任期的第一个条目。</translation>
    </message>
    <message>
        <source>But if the leader has entries of that term, it goes to just after the last of them.</source>
        <translation>但如果领导者也有该任期的条目，则退到其中最后一个之后。</translation>
    </message>
    <message>
        <source>Round trips, including the successful one:</source>
        <translation>往返次数（包括成功的那一次）：</translation>
    </message>
    <message>
        <source>Choose every entry that %1 deletes, if any.</source>
        <translation>请选择 %1 删除的所有条目（可以不选）。</translation>
    </message>
    <message>
        <source>It takes more round trips.</source>
        <translation>需要更多次往返。</translation>
    </message>
    <message>
        <source>It takes fewer round trips.</source>
        <translation>不需要这么多次往返。</translation>
    </message>
    <message>
        <source>The deleted entries are right.</source>
        <translation>被删除的条目是对的。</translation>
    </message>
    <message>
        <source>Check the deleted entries too.</source>
        <translation>也请检查被删除的条目。</translation>
    </message>
    <message>
        <source>The round trips are right, but not the deleted entries.</source>
        <translation>往返次数是对的，但被删除的条目不对。</translation>
    </message>
    <message>
        <source>Watch the repair</source>
        <translation>观看修复</translation>
    </message>
    <message>
        <source>Round trip %1 has prevLogIndex %2, and succeeds (§5.3).</source>
        <translation>第 %1 次往返的 prevLogIndex 是 %2，成功（§5.3）。</translation>
    </message>
    <message>
        <source>Round trip %1 has prevLogIndex %2, and fails: the log is too short.</source>
        <translation>第 %1 次往返的 prevLogIndex 是 %2，失败：日志太短。</translation>
    </message>
    <message>
        <source>Round trip %1 has prevLogIndex %2, and fails: the terms differ there.</source>
        <translation>第 %1 次往返的 prevLogIndex 是 %2，失败：该处的任期不同。</translation>
    </message>
    <message>
        <source>The leader lowers nextIndex and tries again (§5.3).</source>
        <translation>领导者降低 nextIndex 并重试（§5.3）。</translation>
    </message>
    <message>
        <source>Entry %1 has the same term in both logs, so it stays (§5.3).</source>
        <translation>条目 %1 在两份日志中的任期相同，所以保留（§5.3）。</translation>
    </message>
    <message>
        <source>The leader does not have entry %1 of this follower. A follower deletes the first conflicting entry and all that follow it (§5.3).</source>
        <translation>领导者没有这个跟随者的条目 %1。跟随者会删除第一个冲突的条目及其后的所有条目（§5.3）。</translation>
    </message>
    <message>
        <source>No entry conflicts, so none is deleted.</source>
        <translation>没有条目冲突，所以不删除任何条目。</translation>
    </message>
    <message>
        <source>The follower deletes its entries from index %1 on.</source>
        <translation>跟随者删除从索引 %1 起的条目。</translation>
    </message>
    <message>
        <source>Compare the two logs index by index. Only a different term deletes entries.</source>
        <translation>按索引逐个比较两份日志。只有任期不同才会删除条目。</translation>
    </message>
</context>
<context>
    <name>Replayer</name>
    <message>
        <source>a recorded event does not happen</source>
        <translation>记录中的一个事件没有发生</translation>
    </message>
    <message>
        <source>an action is refused and left out (%1)</source>
        <translation>一个操作被拒绝并略过（%1）</translation>
    </message>
</context>
<context>
    <name>ReplyCase</name>
    <message>
        <source>What does %1 do with this %2?</source>
        <translation>%1 如何处理这条 %2？</translation>
    </message>
    <message>
        <source>A message from %1 arrives at %2. It may have been delayed for any time. What does %2 reply, and what is its state afterwards?</source>
        <translation>一条来自 %1 的消息到达 %2。它可能被延迟了任意长的时间。%2 回复什么？之后它的状态是什么？</translation>
    </message>
    <message>
        <source>The reply of %1:</source>
        <translation>%1 的回复：</translation>
    </message>
    <message>
        <source>Its currentTerm afterwards:</source>
        <translation>之后它的 currentTerm：</translation>
    </message>
    <message>
        <source>The message is of term %1, and %2 is in term %3 already. It replies false and changes nothing (§5.1).</source>
        <translation>消息属于任期 %1，而 %2 已经处于任期 %3。它回复 false，不做任何改变（§5.1）。</translation>
    </message>
    <message>
        <source>The message has the term that %1 is in, so currentTerm stays (§5.1).</source>
        <translation>消息的任期与 %1 所处的任期相同，所以 currentTerm 不变（§5.1）。</translation>
    </message>
    <message>
        <source>Term %1 is new to %2. A server adopts a higher term first, whatever it replies (§5.1).</source>
        <translation>任期 %1 对 %2 来说是新的。无论回复什么，服务器都先采用更高的任期（§5.1）。</translation>
    </message>
    <message>
        <source>The reply is wrong.</source>
        <translation>回复不对。</translation>
    </message>
    <message>
        <source>The reply is right, but not %1.</source>
        <translation>回复是对的，但 %1 不对。</translation>
    </message>
    <message>
        <source>Another part is wrong too. Apply the rules of Figure 2 in order.</source>
        <translation>还有别的部分也不对。请按顺序应用图 2 的规则。</translation>
    </message>
    <message>
        <source>The other parts are right.</source>
        <translation>其他部分是对的。</translation>
    </message>
    <message>
        <source>Watch %1 reply</source>
        <translation>观看 %1 回复</translation>
    </message>
</context>
<context>
    <name>RowReader</name>
    <message>
        <source>“%1” cannot be the name of a server. Use one such as S1.</source>
        <translation>“%1”不能作为服务器的名称。请使用 S1 这样的名称。</translation>
    </message>
    <message>
        <source>%1 has a line already. Keep one table, with one line for each server.</source>
        <translation>%1 已经有一行了。请只保留一张表，每台服务器一行。</translation>
    </message>
    <message>
        <source>the indexes do not count up at “%1”. Write only the terms.</source>
        <translation>索引在“%1”处没有递增。请只写任期。</translation>
    </message>
    <message>
        <source>“%1” is not a term. Terms count from 1.</source>
        <translation>“%1”不是任期。任期从 1 开始。</translation>
    </message>
    <message>
        <source>the entries before “%1” are missing. Fill in their terms.</source>
        <translation>缺少“%1”之前的条目。请填写它们的任期。</translation>
    </message>
    <message>
        <source>An entry of term 0 is a placeholder before the log, and is left out.</source>
        <translation>任期 0 的条目是日志之前的占位符，已略去。</translation>
    </message>
    <message>
        <source>in “%1” and the other pairs, neither number counts up like an index. Write only the terms.</source>
        <translation>在“%1”和其他数对中，两个数都不像索引那样递增。请只写任期。</translation>
    </message>
    <message>
        <source>“%1” is not a state. Write leader, follower or crashed.</source>
        <translation>“%1”不是状态。请写 leader、follower 或 crashed。</translation>
    </message>
    <message>
        <source>votedFor names “%1”, which has no line. Add one, or write none.</source>
        <translation>votedFor 指向“%1”，但它没有对应的行。请添加一行，或写 none。</translation>
    </message>
    <message>
        <source>term and commitIndex take one number each, not “%1”.</source>
        <translation>term 和 commitIndex 各需要一个数字，而不是“%1”。</translation>
    </message>
    <message>
        <source>The text counts indexes from 0. Here they count from 1, as in the paper.</source>
        <translation>文本中的索引从 0 开始。这里与论文一样从 1 开始。</translation>
    </message>
    <message>
        <source>the table begins at index %1, and the entries before it are not known. Add them, or count from 1.</source>
        <translation>这张表从索引 %1 开始，之前的条目未知。请补上它们，或从 1 开始计数。</translation>
    </message>
    <message>
        <source>The table begins at index %1. The entries before it are taken to be of term %2.</source>
        <translation>这张表从索引 %1 开始。之前的条目按任期 %2 处理。</translation>
    </message>
    <message>
        <source>“%1” is not a term. Put a colon between a term and its command, as in 2:x.</source>
        <translation>“%1”不是任期。请在任期和命令之间加冒号，例如 2:x。</translation>
    </message>
    <message>
        <source>“%1” is not a term. If it is part of a command, write the command without spaces, as in 1:put_x_1.</source>
        <translation>“%1”不是任期。如果它是命令的一部分，请把命令写成不含空格的形式，例如 1:put_x_1。</translation>
    </message>
    <message>
        <source>“%1” is not a term. Write the terms of the entries, and then term=, votedFor=, commitIndex=, leader or crashed. Put a remark in round brackets.</source>
        <translation>“%1”不是任期。请先写各条目的任期，再写 term=、votedFor=、commitIndex=、leader 或 crashed。备注请放在圆括号里。</translation>
    </message>
    <message>
        <source>“%1” is not a term. Write the term of that entry in its place, as a number.</source>
        <translation>“%1”不是任期。请在该位置用数字写出这个条目的任期。</translation>
    </message>
    <message>
        <source>the name “%1” has more than %2 characters. Shorten it.</source>
        <translation>名称“%1”超过 %2 个字符。请缩短它。</translation>
    </message>
</context>
<context>
    <name>RuleWords</name>
    <message>
        <source>The vote is saved</source>
        <translation>持久化投票</translation>
    </message>
    <message>
        <source>votedFor is written to disk before the reply is sent. So a restarted server cannot vote twice.</source>
        <translation>votedFor 在回复之前落盘，所以服务器重启后不会重复投票。</translation>
    </message>
    <message>
        <source>The term is saved</source>
        <translation>持久化任期</translation>
    </message>
    <message>
        <source>currentTerm is written to disk. So a restarted server does not return to an old term.</source>
        <translation>currentTerm 会落盘，所以服务器重启后不会退回旧任期。</translation>
    </message>
    <message>
        <source>State is saved before a reply</source>
        <translation>先持久化再回复</translation>
    </message>
    <message>
        <source>A server writes its state to disk before it replies. So a crash cannot lose what it has confirmed.</source>
        <translation>服务器先把状态落盘再回复，所以崩溃不会丢失已确认的内容。</translation>
    </message>
    <message>
        <source>Voters compare logs</source>
        <translation>投票者比较日志</translation>
    </message>
    <message>
        <source>A server rejects candidates whose log is older than its own. So every leader has all committed entries.</source>
        <translation>服务器拒绝日志比自己旧的候选者。因此每个领导者都有所有已提交的条目。</translation>
    </message>
    <message>
        <source>One vote per term</source>
        <translation>每任期一票</translation>
    </message>
    <message>
        <source>A server votes for one candidate per term. So at most one candidate can win.</source>
        <translation>服务器在每个任期只投票给一个候选者。因此最多一个候选者能赢。</translation>
    </message>
    <message>
        <source>A majority decides</source>
        <translation>多数派决定</translation>
    </message>
    <message>
        <source>Elections and commits need more than half of the servers. Any two majorities share at least one server.</source>
        <translation>选举和提交需要超过半数的服务器。任何两个多数派至少有一台共同的服务器。</translation>
    </message>
    <message>
        <source>Leaders count entries of their own term</source>
        <translation>只统计本任期条目的副本</translation>
    </message>
    <message>
        <source>A leader commits older entries only together with an entry of its own term (Figure 8).</source>
        <translation>领导者只随本任期的条目一起提交更早的条目（图 8）。</translation>
    </message>
    <message>
        <source>Commit up to the last new entry</source>
        <translation>只提交到最后的新条目</translation>
    </message>
    <message>
        <source>A follower commits only entries that match the entries of the message.</source>
        <translation>跟随者只提交与消息中的条目匹配的条目。</translation>
    </message>
    <message>
        <source>The previous entry must match</source>
        <translation>前一条目必须匹配</translation>
    </message>
    <message>
        <source>A follower appends entries only after an entry with the same index and term.</source>
        <translation>跟随者只在索引和任期都相同的条目之后接受新条目。</translation>
    </message>
    <message>
        <source>Matching entries are kept</source>
        <translation>保留匹配的条目</translation>
    </message>
    <message>
        <source>A follower deletes conflicting entries only. So a delayed message cannot undo a newer one.</source>
        <translation>跟随者只删除冲突的条目。因此迟到的消息不能撤销较新的消息。</translation>
    </message>
    <message>
        <source>Only compared entries are acknowledged</source>
        <translation>只确认比较过的条目</translation>
    </message>
    <message>
        <source>A reply reports the last entry of the message, not the last entry of the log.</source>
        <translation>回复给出的是消息的最后一个条目，而不是自己日志的最后一个。</translation>
    </message>
    <message>
        <source>Replies of older terms are ignored</source>
        <translation>忽略旧任期的回复</translation>
    </message>
    <message>
        <source>A leader ignores replies to messages of an earlier term.</source>
        <translation>领导者忽略对更早任期消息的回复。</translation>
    </message>
    <message>
        <source>Timeouts are random</source>
        <translation>超时是随机的</translation>
    </message>
    <message>
        <source>Each election timeout is random. So split votes are rare and end soon.</source>
        <translation>每次的选举超时都是随机的，所以选票瓜分很少发生，也很快结束。</translation>
    </message>
    <message>
        <source>Heartbeats restart the timer</source>
        <translation>心跳重置计时器</translation>
    </message>
    <message>
        <source>Each heartbeat restarts the election timer. So a working leader stays leader.</source>
        <translation>每次心跳都会重置选举计时器，所以正常工作的领导者不会被替换。</translation>
    </message>
    <message>
        <source>A new leader appends a no-op</source>
        <translation>新领导者追加一个 no-op</translation>
    </message>
    <message>
        <source>It commits an empty entry of its own term. This also commits all earlier entries.</source>
        <translation>它提交一个本任期的空条目。之前的所有条目也随之提交。</translation>
    </message>
    <message>
        <source>Commands have serial numbers</source>
        <translation>命令有序列号</translation>
    </message>
    <message>
        <source>Servers recognise a repeated command and apply it once.</source>
        <translation>服务器能认出重发的命令，只应用一次。</translation>
    </message>
    <message>
        <source>No reads before the first commit</source>
        <translation>首次提交之前不读</translation>
    </message>
    <message>
        <source>A leader answers reads only after it has committed an entry of its own term.</source>
        <translation>领导者只有在提交了本任期的条目之后才回复读请求。</translation>
    </message>
    <message>
        <source>A vote counts once</source>
        <translation>一张选票只计一次</translation>
    </message>
    <message>
        <source>A vote that arrives twice is still one vote. So a duplicated message cannot make a leader.</source>
        <translation>同一张选票到达两次也只算一票，所以重复的消息选不出领导者。</translation>
    </message>
    <message>
        <source>A leader checks before it reads</source>
        <translation>领导者读取前先确认</translation>
    </message>
    <message>
        <source>Snapshots hold applied entries</source>
        <translation>快照只含已应用的条目</translation>
    </message>
    <message>
        <source>A snapshot includes only entries that are committed and applied.</source>
        <translation>快照只包含已提交并已应用的条目。</translation>
    </message>
    <message>
        <source>Joint consensus needs two majorities</source>
        <translation>联合共识需要两个多数派</translation>
    </message>
    <message>
        <source>While members change, the old and the new voters each need a majority.</source>
        <translation>成员变更期间，新旧投票者各自都需要多数。</translation>
    </message>
    <message>
        <source>A leader commits before it changes members</source>
        <translation>领导者先提交，再变更成员</translation>
    </message>
    <message>
        <source>A leader changes members only after it has committed an entry of its own term.</source>
        <translation>领导者只有在提交了自己任期的条目之后才变更成员。</translation>
    </message>
    <message>
        <source>Before it answers a read, a leader makes sure that a majority still follows it. So a deposed leader does not answer with old values.</source>
        <translation>领导者在回复读请求之前，先确认多数派仍然跟随它。所以已被取代的领导者不会用旧值回复。</translation>
    </message>
    <message>
        <source>A damaged file is refused</source>
        <translation>拒绝损坏的文件</translation>
    </message>
    <message>
        <source>A server does not start if a part of its file is lost. So it cannot forget a vote or an acknowledged entry.</source>
        <translation>如果文件有一部分丢失，服务器就不启动。所以它不会忘记投票或已确认的条目。</translation>
    </message>
</context>
<context>
    <name>RunHistory</name>
    <message>
        <source>A run can have at most %1 branches. Delete a branch first.</source>
        <translation>一次运行最多可以有 %1 个分支。请先删除一个分支。</translation>
    </message>
    <message>
        <source>all members restart at mark %1</source>
        <translation>所有成员在标记 %1 处重启</translation>
    </message>
    <message>
        <source>repeat your later actions</source>
        <translation>重复你的后续操作</translation>
    </message>
    <message>
        <source>delete the branch</source>
        <translation>删除分支</translation>
    </message>
</context>
<context>
    <name>RunLoader</name>
    <message>
        <source>Run of %1</source>
        <translation>%1 的运行</translation>
    </message>
    <message>
        <source>The link names lesson %1, but there are %2 lessons.</source>
        <translation>链接指向第 %1 课，但只有 %2 课。</translation>
    </message>
    <message>
        <source>The link names the scenario “%1”, which this version does not have.</source>
        <translation>链接指向场景“%1”，此版本没有这个场景。</translation>
    </message>
    <message>
        <source>Run from a link</source>
        <translation>来自链接的运行</translation>
    </message>
    <message>
        <source>The link asks for the engine “%1”. A link can use the built-in servers only; ask its author for the file.</source>
        <translation>该链接要求使用引擎“%1”。链接只能使用内置服务器；请向作者索取文件。</translation>
    </message>
    <message>
        <source>A new run starts with the data that the servers had saved, because the record of this run cannot be used: %1</source>
        <translation>新的运行从服务器保存的数据开始，因为此运行的记录无法使用：%1</translation>
    </message>
    <message>
        <source>The last events were not written completely, so the run ends a little earlier.</source>
        <translation>最后的事件没有完整写入，因此运行结束得稍早一些。</translation>
    </message>
    <message>
        <source>The servers continue with the data that they had saved. The timeline starts here, because this run was not recorded.</source>
        <translation>服务器用已持久化的数据继续运行。此运行没有记录，因此时间线从这里开始。</translation>
    </message>
    <message>
        <source>%1 has only the committed entries, and the other files of its run are not beside it. Open the folder that it comes from, or read it with an SQLite tool.</source>
        <translation>%1 只包含已提交的条目，其运行的其他文件不在同一文件夹中。请打开它原来所在的文件夹，或用 SQLite 工具读取它。</translation>
    </message>
    <message>
        <source>1 server, %1</source>
        <translation>1 台服务器，%1</translation>
    </message>
    <message>
        <source>%1 servers, %2</source>
        <translation>%1 台服务器，%2</translation>
    </message>
    <message>
        <source>%1 (%2)</source>
        <translation>%1（%2）</translation>
    </message>
</context>
<context>
    <name>SafetyWords</name>
    <message>
        <source>Figure 2</source>
        <translation>图 2</translation>
    </message>
    <message>
        <source>Guarantees of Raft (Figure 3)</source>
        <translation>Raft 的保证（图 3）</translation>
    </message>
    <message>
        <source>Election Safety</source>
        <translation>选举安全性</translation>
    </message>
    <message>
        <source>A term has at most one leader.</source>
        <translation>一个任期内最多只有一个领导者。</translation>
    </message>
    <message>
        <source>Leader Append-Only</source>
        <translation>领导者只追加</translation>
    </message>
    <message>
        <source>A leader only appends to its log. It never changes or deletes entries.</source>
        <translation>领导者只向自己的日志追加条目，不修改也不删除。</translation>
    </message>
    <message>
        <source>Log Matching</source>
        <translation>日志匹配</translation>
    </message>
    <message>
        <source>If two logs have an entry with the same index and term, all earlier entries are identical too.</source>
        <translation>若两份日志含有索引和任期都相同的条目，则之前的所有条目也完全相同。</translation>
    </message>
    <message>
        <source>Leader Completeness</source>
        <translation>领导者完整性</translation>
    </message>
    <message>
        <source>Entries that are committed in a term are in the log of every later leader.</source>
        <translation>某个任期中已提交的条目存在于之后每个领导者的日志中。</translation>
    </message>
    <message>
        <source>State Machine Safety</source>
        <translation>状态机安全性</translation>
    </message>
    <message>
        <source>No two servers apply different commands at the same index.</source>
        <translation>任何两台服务器都不会在同一索引处应用不同的命令。</translation>
    </message>
    <message>
        <source>Conditions for these guarantees</source>
        <translation>这些保证的条件</translation>
    </message>
    <message>
        <source>One vote</source>
        <translation>一票</translation>
    </message>
    <message>
        <source>A server votes for one candidate per term, even after a crash.</source>
        <translation>服务器在一个任期内只投票给一个候选者，崩溃后也是如此。</translation>
    </message>
    <message>
        <source>Saved before sent</source>
        <translation>先持久化再发送</translation>
    </message>
    <message>
        <source>A server writes its state to disk before it sends a message about it.</source>
        <translation>服务器先把状态落盘，再发送相关的消息。</translation>
    </message>
    <message>
        <source>Commit on a majority</source>
        <translation>多数派提交</translation>
    </message>
    <message>
        <source>A committed entry is in the logs of more than half of the servers.</source>
        <translation>已提交的条目存在于半数以上服务器的日志中。</translation>
    </message>
    <message>
        <source>Commit of its own term</source>
        <translation>提交本任期条目</translation>
    </message>
    <message>
        <source>A leader counts copies only for entries of its own term.</source>
        <translation>领导者只统计本任期条目的副本数。</translation>
    </message>
    <message>
        <source>Terms never decrease</source>
        <translation>任期单调递增</translation>
    </message>
    <message>
        <source>currentTerm only increases.</source>
        <translation>currentTerm 只增不减。</translation>
    </message>
    <message>
        <source>Commits are never undone</source>
        <translation>commitIndex 单调递增</translation>
    </message>
    <message>
        <source>commitIndex only increases while a server runs.</source>
        <translation>服务器运行期间 commitIndex 只增不减。</translation>
    </message>
    <message>
        <source>Applied once</source>
        <translation>只应用一次</translation>
    </message>
    <message>
        <source>A command that was sent twice is applied once.</source>
        <translation>发送两次的命令只应用一次。</translation>
    </message>
    <message>
        <source>Guarantee for clients</source>
        <translation>对客户端的保证</translation>
    </message>
    <message>
        <source>Linearizability</source>
        <translation>线性一致性</translation>
    </message>
    <message>
        <source>Each call takes effect at one point in time between the call and its reply.</source>
        <translation>每次调用都在调用与回复之间的某个时刻生效。</translation>
    </message>
    <message>
        <source>Leader Elected</source>
        <translation>选出领导者</translation>
    </message>
    <message>
        <source>Leader Stays</source>
        <translation>领导者稳定</translation>
    </message>
    <message>
        <source>Commands Answered</source>
        <translation>命令得到回复</translation>
    </message>
    <message>
        <source>leader_logs.db never changes</source>
        <translation>leader_logs.db 永不改变</translation>
    </message>
</context>
<context>
    <name>SavedBranches</name>
    <message>
        <source>The other branches are left out, because a file with “%1” plays line by line. To get them, remove such lines.</source>
        <translation>其他分支被略去，因为含有“%1”的文件会逐行播放。要得到这些分支，请删除这样的行。</translation>
    </message>
</context>
<context>
    <name>SavedRunWords</name>
    <message>
        <source>%1 cannot be written: %2. Choose another place.</source>
        <translation>无法写入 %1：%2。请另选一个位置。</translation>
    </message>
</context>
<context>
    <name>Search</name>
    <message>
        <source>%1 votes for %2 in term %3.</source>
        <translation>%1 在任期 %3 投票给 %2。</translation>
    </message>
    <message>
        <source>%1 refuses to vote for %2, because it has already voted in term %3.</source>
        <translation>%1 拒绝投票给 %2，因为它已在任期 %3 投过票。</translation>
    </message>
    <message>
        <source>%1 refuses to vote for %2, because its own log is more up-to-date.</source>
        <translation>%1 拒绝投票给 %2，因为它自己的日志更新。</translation>
    </message>
    <message>
        <source>%1 refuses to vote for %2, because term %3 is over.</source>
        <translation>%1 拒绝投票给 %2，因为任期 %3 已结束。</translation>
    </message>
    <message>
        <source>%1 rejects the AppendEntries of %2, because term %3 is over.</source>
        <translation>%1 拒绝 %2 的 AppendEntries，因为任期 %3 已结束。</translation>
    </message>
    <message>
        <source>%1 rejects the AppendEntries of %2, because it lacks entry %3.</source>
        <translation>%1 拒绝 %2 的 AppendEntries，因为它缺少条目 %3。</translation>
    </message>
    <message>
        <source>%1 rejects the AppendEntries of %2, because its entry %3 has another term.</source>
        <translation>%1 拒绝 %2 的 AppendEntries，因为它的条目 %3 属于另一个任期。</translation>
    </message>
    <message>
        <source>%1 ignores the AppendEntries of %2.</source>
        <translation>%1 忽略 %2 的 AppendEntries。</translation>
    </message>
    <message>
        <source>%1 deletes the end of its log and stores entry %2 from %3.</source>
        <translation>%1 删除自己日志的末尾，并存储来自 %3 的条目 %2。</translation>
    </message>
    <message>
        <source>%1 stores entry %2 from %3.</source>
        <translation>%1 存储来自 %3 的条目 %2。</translation>
    </message>
    <message>
        <source>%1 stores the entries up to %2 from %3.</source>
        <translation>%1 存储来自 %3 的条目，直到条目 %2。</translation>
    </message>
    <message>
        <source>%1 accepts a heartbeat from %2.</source>
        <translation>%1 接受 %2 的心跳。</translation>
    </message>
    <message>
        <source>%1 acknowledges entry %2 from %3, which it already has.</source>
        <translation>%1 确认来自 %3 的条目 %2，它已经有这个条目。</translation>
    </message>
    <message>
        <source>%1 crashes and loses the unsaved part of its log.</source>
        <translation>%1 崩溃，丢失了日志中未持久化的部分。</translation>
    </message>
    <message>
        <source>%1 crashes and restarts in term %2 instead of %3.</source>
        <translation>%1 崩溃，重启后处于任期 %2 而不是 %3。</translation>
    </message>
    <message>
        <source>%1 crashes and restarts without its vote.</source>
        <translation>%1 崩溃，重启后丢失了选票。</translation>
    </message>
    <message>
        <source>%1 crashes and restarts with its term, vote and log.</source>
        <translation>%1 崩溃，并带着它的任期、选票和日志重启。</translation>
    </message>
    <message>
        <source>The %1 from %2 to %3 is held back.</source>
        <translation>从 %2 到 %3 的 %1 被扣留。</translation>
    </message>
    <message>
        <source>The late reply of %1, from term %2, reaches %3.</source>
        <translation>%1 在任期 %2 发出的迟到回复到达 %3。</translation>
    </message>
    <message>
        <source>The late %1 arrives.</source>
        <translation>迟到的 %1 到达。</translation>
    </message>
    <message>
        <source>The reply is held back.</source>
        <translation>回复被扣留。</translation>
    </message>
    <message>
        <source>%1 becomes the leader of term %2.</source>
        <translation>%1 成为任期 %2 的领导者。</translation>
    </message>
    <message>
        <source>%1 steps down.</source>
        <translation>%1 退位。</translation>
    </message>
    <message>
        <source>%1 commits entry %2.</source>
        <translation>%1 提交条目 %2。</translation>
    </message>
    <message>
        <source>%1 sets its commitIndex to %2.</source>
        <translation>%1 把它的 commitIndex 设为 %2。</translation>
    </message>
    <message>
        <source>%1 times out and starts an election for term %2.</source>
        <translation>%1 超时，发起任期 %2 的选举。</translation>
    </message>
    <message>
        <source>%1 appends a command as entry %2, in term %3.</source>
        <translation>%1 在任期 %3 把一条命令追加为条目 %2。</translation>
    </message>
    <message>
        <source>%1 has an option that moves cannot play; only noop, maxEntries, splitTerms and rule.NAME can be set</source>
        <translation>%1 有一个无法用走步演示的选项；只能设置 noop、maxEntries、splitTerms 和 rule.NAME</translation>
    </message>
    <message>
        <source>%1 has to be a running voter, without a snapshot or a change of members in its log</source>
        <translation>%1 必须是运行中的投票者，且日志中没有快照或成员变更</translation>
    </message>
    <message>
        <source>%1 can begin with a term up to %2, and with at most %3 entries</source>
        <translation>%1 的初始任期最高为 %2，条目最多 %3 个</translation>
    </message>
    <message>
        <source>the cluster has to have %1 to %2 servers, not %3</source>
        <translation>集群必须有 %1 到 %2 台服务器，而不是 %3 台</translation>
    </message>
    <message>
        <source>the bounds can be at most %1 terms, %2 entries and %3 late messages</source>
        <translation>界限最多为 %1 个任期、%2 个条目和 %3 条迟到的消息</translation>
    </message>
</context>
<context>
    <name>Sheet</name>
    <message>
        <source>Name: %1</source>
        <translation>姓名：%1</translation>
    </message>
    <message>
        <source>Key: %1</source>
        <translation>答案：%1</translation>
    </message>
    <message>
        <source>Each box is a log entry, and shows its term. The indexes of the entries are above them.</source>
        <translation>每个方格是一个日志条目，标有它的任期。条目的索引在其上方。</translation>
    </message>
    <message>
        <source>Solve this puzzle in Flotilla.</source>
        <translation>请在 Flotilla 中解这个谜题。</translation>
    </message>
    <message>
        <source>(points: %1)</source>
        <translation>（%1 分）</translation>
    </message>
    <message>
        <source>%1: %2</source>
        <translation>%1：%2</translation>
    </message>
    <message>
        <source>Read this lesson in Flotilla.</source>
        <translation>请在 Flotilla 中学习这节课。</translation>
    </message>
    <message>
        <source>Moves in a shortest solution: %1</source>
        <translation>最短的解法有 %1 步。</translation>
    </message>
</context>
<context>
    <name>Situation</name>
    <message>
        <source>safe</source>
        <translation>安全</translation>
    </message>
    <message>
        <source>can still be committed or lost</source>
        <translation>仍可能被提交或丢失</translation>
    </message>
    <message>
        <source>can never be committed</source>
        <translation>永远不能被提交</translation>
    </message>
    <message>
        <source>undecided</source>
        <translation>未判定</translation>
    </message>
    <message>
        <source>Every server has it, so every later leader has it, and a leader never deletes its entries (§5.3).</source>
        <translation>每台服务器都有它，所以以后的每位领导者都有它，而领导者从不删除自己的条目（§5.3）。</translation>
    </message>
    <message>
        <source>Every later leader has entry %1 of term %2. A log with this entry has term %3 at that index, so its server cannot be elected (§5.4.1).</source>
        <translation>以后的每位领导者都有任期 %2 的条目 %1。含有本条目的日志在该索引处的任期是 %3，所以它的服务器不能当选（§5.4.1）。</translation>
    </message>
    <message>
        <source>%1 has it, can be elected, and can commit it.</source>
        <translation>%1 有它，可以当选并提交它。</translation>
    </message>
    <message>
        <source>%1 lacks it, can be elected, and can replace it.</source>
        <translation>%1 没有它，可以当选并替换它。</translation>
    </message>
    <message>
        <source>It is on a majority, but that is not enough (§5.4.2, Figure 8).</source>
        <translation>它存在于多数派上，但这还不够（§5.4.2，图 8）。</translation>
    </message>
    <message>
        <source>It is not on a majority (§5.3).</source>
        <translation>它不在多数派上（§5.3）。</translation>
    </message>
    <message>
        <source>These logs cannot exist.</source>
        <translation>这些日志不可能存在。</translation>
    </message>
    <message>
        <source>It is undecided whether these logs can exist.</source>
        <translation>未能判定这些日志是否可能存在。</translation>
    </message>
    <message>
        <source>These logs can exist.</source>
        <translation>这些日志可能存在。</translation>
    </message>
    <message>
        <source>Entry %1 of term %2 is on a majority, but %3 can still be elected and replace it.</source>
        <translation>任期 %2 的条目 %1 存在于多数派上，但 %3 仍能当选并替换它。</translation>
    </message>
    <message>
        <source>No.</source>
        <translation>不可能。</translation>
    </message>
    <message>
        <source>Undecided: the search has used up its budget.</source>
        <translation>未判定：搜索已用完预算。</translation>
    </message>
    <message>
        <source>Yes, before the first leader.</source>
        <translation>可能，在第一位领导者之前。</translation>
    </message>
    <message>
        <source>Yes, after one leader.</source>
        <translation>可能，经过一位领导者之后。</translation>
    </message>
    <message>
        <source>Yes, after %1 leaders.</source>
        <translation>可能，经过 %1 位领导者之后。</translation>
    </message>
    <message>
        <source>Some server has reached term %1 or a later one.</source>
        <translation>某台服务器已到达任期 %1 或更晚的任期。</translation>
    </message>
    <message>
        <source>Nobody can win the next election: too few servers are up.</source>
        <translation>没有服务器能赢得下一次选举：运行中的服务器太少。</translation>
    </message>
    <message>
        <source>%1 can win the next election.</source>
        <translation>%1 能赢得下一次选举。</translation>
    </message>
    <message>
        <source>%1 has crashed.</source>
        <translation>%1 已崩溃。</translation>
    </message>
    <message>
        <source>%1 can win, with %2 of %3 votes: %4.</source>
        <translation>%1 能获胜，得到 %3 票中的 %2 票：%4。</translation>
    </message>
    <message>
        <source>%1 cannot win. It gets only %2 of %3 votes: %4.</source>
        <translation>%1 不能获胜。它只能得到 %3 票中的 %2 票：%4。</translation>
    </message>
    <message>
        <source>Its log is less up to date than that of %1 (§5.4.1).</source>
        <translation>它的日志不如 %1 的新（§5.4.1）。</translation>
    </message>
    <message>
        <source>Crashed: %1.</source>
        <translation>已崩溃：%1。</translation>
    </message>
    <message>
        <source>Its fate is undecided: the search has used up its budget, or an old leader&apos;s reach depends on terms that are not given.</source>
        <translation>它的结局未判定：搜索已用完预算，或者旧领导者的影响范围取决于未给出的任期。</translation>
    </message>
    <message>
        <source>can win</source>
        <translation>能获胜</translation>
    </message>
    <message>
        <source>%1 of %2 votes</source>
        <translation>%2 票中的 %1 票</translation>
    </message>
    <message>
        <source>Entry %1 of term %2</source>
        <translation>任期 %2 的条目 %1</translation>
    </message>
    <message>
        <source>With these commit indexes, the leader of term %1 still leads: a restart would have reset its commitIndex (Figure 2). No server is marked so. %2 could be that leader.</source>
        <translation>按照这些 commitIndex，任期 %1 的领导者仍在领导：重启会重置它的 commitIndex（图 2）。但没有服务器被标为领导者。%2 可以是这位领导者。</translation>
    </message>
    <message>
        <source>That does not fit the commitIndex of the servers above it. A follower learns commitIndex from a leader, whose own is at least as high (Figure 2).</source>
        <translation>这与它上方服务器的 commitIndex 不符。跟随者从领导者那里得知 commitIndex，而领导者自己的值至少一样高（图 2）。</translation>
    </message>
    <message>
        <source>But that entry is on only %1 of %2 servers, and a committed entry stays on a majority (§5.3).</source>
        <translation>但该条目只存在于 %2 台服务器中的 %1 台上，而已提交的条目会一直留在多数派上（§5.3）。</translation>
    </message>
    <message>
        <source>But no leader can have committed that entry and told it so. A leader commits only when an entry of its own term is on a majority (§5.4.2).</source>
        <translation>但不可能有领导者提交了该条目并告知了它。只有自己任期的条目存在于多数派上时，领导者才会提交（§5.4.2）。</translation>
    </message>
    <message>
        <source>%1 has commitIndex %2.</source>
        <translation>%1 的 commitIndex 是 %2。</translation>
    </message>
    <message>
        <source>%1 cannot have reached its term without voting in it, for itself or for a candidate (§5.2).</source>
        <translation>%1 不可能到达它的任期而不在其中投票给自己或某位候选者（§5.2）。</translation>
    </message>
    <message>
        <source>%1 cannot have voted for %2. In every run that leads to these logs, %1 has the more up-to-date log, or one of them votes for another server in that term (§5.2, §5.4.1).</source>
        <translation>%1 不可能投票给 %2。在每个通向这些日志的运行中，要么 %1 的日志更新，要么其中一方在该任期投票给了别的服务器（§5.2，§5.4.1）。</translation>
    </message>
    <message>
        <source>Nobody can have won the election of term %1.</source>
        <translation>没有服务器可能赢得任期 %1 的选举。</translation>
    </message>
    <message>
        <source>%1 cannot have won the election of term %2.</source>
        <translation>%1 不可能赢得任期 %2 的选举。</translation>
    </message>
    <message>
        <source>%1 cannot have been elected.</source>
        <translation>%1 不可能当选。</translation>
    </message>
    <message>
        <source>The winner&apos;s log was empty.</source>
        <translation>获胜者的日志当时是空的。</translation>
    </message>
    <message>
        <source>The winner&apos;s log ended with entry %1 of term %2.</source>
        <translation>获胜者的日志当时以任期 %2 的条目 %1 结尾。</translation>
    </message>
    <message>
        <source>At most %1 of %2 servers can have voted for it, and it needs %3.</source>
        <translation>%2 台服务器中最多有 %1 台可能投票给它，而它需要 %3 票。</translation>
    </message>
    <message>
        <source>That term has not reached %1 (§5.1).</source>
        <translation>%1 还没有到达该任期（§5.1）。</translation>
    </message>
    <message>
        <source>It did not get the vote of %1 (§5.2).</source>
        <translation>它没有得到 %1 的选票（§5.2）。</translation>
    </message>
    <message>
        <source>Even in the best case, %1 already had a more up-to-date log (§5.4.1).</source>
        <translation>即使在最好的情况下，%1 也已经有更新的日志（§5.4.1）。</translation>
    </message>
    <message>
        <source>In every order of elections that could lead here, one leader lacks the votes of a majority (§5.2, §5.4.1).</source>
        <translation>在每一种可能通向这里的选举顺序中，都有一位领导者得不到多数派的选票（§5.2，§5.4.1）。</translation>
    </message>
    <message>
        <source>Entry %1 of %2 has term %3, but its currentTerm is %4. A server adopts the leader&apos;s term before it stores an entry (§5.1).</source>
        <translation>%2 的条目 %1 的任期是 %3，但它的 currentTerm 是 %4。服务器先采用领导者的任期，再存储条目（§5.1）。</translation>
    </message>
    <message>
        <source>Entry %1 of %2 has term %3, and follows an entry of term %4. A leader appends entries of its own term only, so terms never fall along a log (§5.3).</source>
        <translation>%2 的条目 %1 的任期是 %3，却跟在任期 %4 的条目之后。领导者只追加自己任期的条目，所以日志中的任期从不下降（§5.3）。</translation>
    </message>
    <message>
        <source>%1 and %2 both have an entry of term %3. Up to those entries, both logs are copies of that leader&apos;s log. So they have to agree up to index %4, but they differ at index %5 (§5.3).</source>
        <translation>%1 和 %2 都有任期 %3 的条目。直到这些条目为止，两份日志都是那位领导者日志的副本。所以它们直到索引 %4 都必须一致，但它们在索引 %5 处不同（§5.3）。</translation>
    </message>
    <message>
        <source>%1 has commitIndex %2, but its log ends at index %3. A server commits only entries that it has (Figure 2).</source>
        <translation>%1 的 commitIndex 是 %2，但它的日志在索引 %3 处结束。服务器只提交自己拥有的条目（图 2）。</translation>
    </message>
    <message>
        <source>%1 is in term 0, which has no election (§5.1).</source>
        <translation>%1 处于任期 0，这个任期没有选举（§5.1）。</translation>
    </message>
    <message>
        <source>%1 leads, so it has voted for itself (§5.2).</source>
        <translation>%1 是领导者，所以它把票投给了自己（§5.2）。</translation>
    </message>
    <message>
        <source>%1 has voted for %2 in term %3, but %2 has not reached that term (§5.2).</source>
        <translation>%1 在任期 %3 投票给了 %2，但 %2 还没有到达该任期（§5.2）。</translation>
    </message>
    <message>
        <source>%1 has voted for %2 in term %3. But %2 was no candidate in that term, or it would have voted for itself (§5.2).</source>
        <translation>%1 在任期 %3 投票给了 %2。但 %2 在该任期不是候选者，否则它会投票给自己（§5.2）。</translation>
    </message>
    <message>
        <source>%1 and %2 have committed different entries at index %3. That violates State Machine Safety (§5.4.3).</source>
        <translation>%1 和 %2 在索引 %3 处提交了不同的条目。这违反了状态机安全性（§5.4.3）。</translation>
    </message>
    <message>
        <source>%1 and %2 both lead term %3. Each needs a majority, and a server votes once per term (§5.2).</source>
        <translation>%1 和 %2 都是任期 %3 的领导者。它们各需要多数派，而一台服务器每个任期只投一次票（§5.2）。</translation>
    </message>
    <message>
        <source>%1 has entry %2 of term %3, but %4, the leader of that term, lacks it. A leader never deletes its entries (§5.3).</source>
        <translation>%1 有任期 %3 的条目 %2，但该任期的领导者 %4 没有它。领导者从不删除自己的条目（§5.3）。</translation>
    </message>
    <message>
        <source>Term %1: the election of %2 fails.</source>
        <translation>任期 %1：%2 的选举失败。</translation>
    </message>
    <message>
        <source>Term %1: %2 is elected by %3.</source>
        <translation>任期 %1：%2 由 %3 选出。</translation>
    </message>
    <message>
        <source>It appends entry %1.</source>
        <translation>它追加条目 %1。</translation>
    </message>
    <message>
        <source>It appends entries %1 to %2.</source>
        <translation>它追加条目 %1 到 %2。</translation>
    </message>
    <message>
        <source>Its log up to index %1 reaches %2.</source>
        <translation>它直到索引 %1 的日志到达 %2。</translation>
    </message>
    <message>
        <source>It commits entry %1.</source>
        <translation>它提交条目 %1。</translation>
    </message>
    <message>
        <source>A crash and a restart make a follower of %1, with commitIndex 0.</source>
        <translation>崩溃并重启之后，%1 成为跟随者，commitIndex 为 0。</translation>
    </message>
    <message>
        <source>A crash stops %1.</source>
        <translation>%1 崩溃。</translation>
    </message>
    <message>
        <source>All crashed servers restart.</source>
        <translation>所有已崩溃的服务器重启。</translation>
    </message>
    <message>
        <source>%1 starts an election for term %2.</source>
        <translation>%1 发起任期 %2 的选举。</translation>
    </message>
    <message>
        <source>%1 sends %2 its log up to index %3, and no more.</source>
        <translation>%1 只把直到索引 %3 的日志发给 %2。</translation>
    </message>
    <message>
        <source>%1 leads. It appends an entry, and replicates its log.</source>
        <translation>%1 是领导者。它追加一个条目，并复制自己的日志。</translation>
    </message>
    <message>
        <source>How these logs came about</source>
        <translation>这些日志是如何形成的</translation>
    </message>
    <message>
        <source>These are the logs of the situation.</source>
        <translation>这就是该局面中的日志。</translation>
    </message>
    <message>
        <source>The commitIndex of %1 differs. The given one needs a shorter AppendEntries, which Figure 2 allows, but Flotilla&apos;s leaders do not send.</source>
        <translation>%1 的 commitIndex 不同。给定的值需要更短的 AppendEntries；图 2 允许这样做，但 Flotilla 的领导者不会发送。</translation>
    </message>
    <message>
        <source>The vote of %1 differs. The given one needs a message that outlasts a crash of its receiver.</source>
        <translation>%1 的投票不同。给定的投票需要一条在接收者崩溃之后仍能到达的消息。</translation>
    </message>
    <message>
        <source>An election of %1</source>
        <translation>%1 的一次选举</translation>
    </message>
    <message>
        <source>%1 is committed</source>
        <translation>%1 被提交</translation>
    </message>
    <message>
        <source>%1 is deleted from every log</source>
        <translation>%1 从每份日志中删除</translation>
    </message>
    <message>
        <source>%1.</source>
        <translation>%1。</translation>
    </message>
    <message>
        <source>The presets cannot be reached by Raft.</source>
        <translation>Raft 无法到达这些预设状态。</translation>
    </message>
    <message>
        <source>The violation says nothing about Raft: the run began in a state that cannot be reached.</source>
        <translation>这次违反不是 Raft 的问题：本次运行始于一个无法到达的状态。</translation>
    </message>
    <message>
        <source>A situation has 1 to %1 servers, not %2.</source>
        <translation>一个局面有 1 到 %1 台服务器，而不是 %2 台。</translation>
    </message>
    <message>
        <source>%1 has %2 entries, and at most %3 can be judged. Leave out entries that all logs share.</source>
        <translation>%1 有 %2 个条目，最多只能判定 %3 个。请去掉所有日志共有的条目。</translation>
    </message>
    <message>
        <source>%1 has an entry whose term is unknown. Replace each ? by a term.</source>
        <translation>%1 有一个任期未知的条目。请把每个 ? 换成任期。</translation>
    </message>
    <message>
        <source>%1 has term %2, and terms up to %3 can be judged. Use smaller numbers, with spaces between them.</source>
        <translation>%1 有任期 %2，最多只能判定到任期 %3。请使用较小的数字，并用空格分开。</translation>
    </message>
    <message>
        <source>These logs end, change their term or are committed at %1 different entries, and at most %2 can be judged. Use fewer terms.</source>
        <translation>这些日志在 %1 个不同的条目处结束、改变任期或被提交，最多只能判定 %2 个。请减少任期。</translation>
    </message>
    <message>
        <source>Every later leader has it. The best log without it, on %1, gets only %2 of %3 votes: it stays less up to date than that of %4, with the entry (§5.4.1).</source>
        <translation>以后的每位领导者都有它。没有它的日志中最新的在 %1 上，只能得到 %3 票中的 %2 票：%4 的日志有该条目，而且始终更新（§5.4.1）。</translation>
    </message>
    <message>
        <source>No later leader has it. The best log with it, on %1, gets only %2 of %3 votes: it is less up to date than that of %4, and no leader can shorten enough logs (§5.4.1).</source>
        <translation>以后的领导者都没有它。有它的日志中最新的在 %1 上，只能得到 %3 票中的 %2 票：%4 的日志更新，而且没有领导者能截短其中足够多的日志（§5.4.1）。</translation>
    </message>
    <message>
        <source>If only a part of the log of %2 as leader reaches %3, then %1 can be elected and commit it.</source>
        <translation>如果 %2 作为领导者只把一部分日志发给 %3，那么 %1 可以当选并提交它。</translation>
    </message>
    <message>
        <source>If only a part of the log of %2 as leader reaches %3, then %1 can be elected and replace it.</source>
        <translation>如果 %2 作为领导者只把一部分日志发给 %3，那么 %1 可以当选并替换它。</translation>
    </message>
    <message>
        <source>Not with two servers. With a third, these logs can exist.</source>
        <translation>两台服务器不行。加上第三台，这些日志就可能存在。</translation>
    </message>
    <message>
        <source>Only in a larger cluster, such as with a third server whose log is empty.</source>
        <translation>只在更大的集群中可能，例如加上日志为空的第三台服务器。</translation>
    </message>
    <message>
        <source>Only in a larger cluster, such as with a third server that has the log of %1.</source>
        <translation>只在更大的集群中可能，例如加上日志与 %1 相同的第三台服务器。</translation>
    </message>
    <message>
        <source>%1 has no entry at index %2, but later ones. A server appends an entry only after the one before it, so a log has no holes (§5.3).</source>
        <translation>%1 在索引 %2 处没有条目，之后却有。服务器只在前一个条目之后追加条目，所以日志中没有空洞（§5.3）。</translation>
    </message>
    <message>
        <source>The rows of %1 contradict Raft&apos;s rules.</source>
        <translation>%1 所在的行与 Raft 的规则矛盾。</translation>
    </message>
    <message>
        <source>These logs cannot exist in a cluster of two.</source>
        <translation>这些日志不可能出现在两台服务器的集群中。</translation>
    </message>
    <message>
        <source>In a cluster of one, this log can exist.</source>
        <translation>在一台服务器的集群中，这份日志可能存在。</translation>
    </message>
    <message>
        <source>In a cluster of two, these logs can exist.</source>
        <translation>在两台服务器的集群中，这些日志可能存在。</translation>
    </message>
    <message>
        <source>Every entry is safe.</source>
        <translation>每个条目都是安全的。</translation>
    </message>
    <message>
        <source>No entry is safe.</source>
        <translation>没有条目是安全的。</translation>
    </message>
    <message>
        <source>Only entry 1 is safe.</source>
        <translation>只有条目 1 是安全的。</translation>
    </message>
    <message>
        <source>Entries 1 to %1 are safe.</source>
        <translation>条目 1 到 %1 是安全的。</translation>
    </message>
    <message>
        <source>If the text is read right: %1</source>
        <translation>如果文本读取无误：%1</translation>
    </message>
</context>
<context>
    <name>SituationReader</name>
    <message>
        <source>No log was found. Write a line for each server, such as “S1: 1 1 2”.</source>
        <translation>没有找到日志。请为每台服务器写一行，例如“S1: 1 1 2”。</translation>
    </message>
    <message>
        <source>The text has more than %1 servers. Keep one table, with at most %1.</source>
        <translation>文本中的服务器超过 %1 台。请只保留一张表，最多 %1 台。</translation>
    </message>
    <message>
        <source>Line %1: %2</source>
        <translation>第 %1 行：%2</translation>
    </message>
    <message>
        <source>Not read as a server: line %1.</source>
        <translation>未作为服务器读取：第 %1 行。</translation>
    </message>
    <message>
        <source>Two readings fit. Taken: %1. The other: %2.</source>
        <translation>有两种读法。已采用：%1。另一种：%2。</translation>
    </message>
    <message>
        <source>The text has more than %1 characters, %2 lines, or %3 characters in a line. Keep only the table of logs.</source>
        <translation>文本超过了 %1 个字符或 %2 行，或某一行超过了 %3 个字符。请只保留日志表。</translation>
    </message>
    <message>
        <source>“%1” may be a log, but is not written like one. Write it like “S1: 1 1 2”, or delete the line.</source>
        <translation>“%1”可能是日志，但写法不符。请写成“S1: 1 1 2”的形式，或删除这一行。</translation>
    </message>
    <message>
        <source>a second table may begin here. Keep one, or name the servers.</source>
        <translation>这里可能是第二张表的开头。请只保留一张，或为服务器命名。</translation>
    </message>
    <message>
        <source>The numbers only count up, so they may be indexes. They are read as terms.</source>
        <translation>这些数字一直递增，可能是索引。现按任期读取。</translation>
    </message>
    <message>
        <source>The numbers fall in most logs, so they may not all be terms.</source>
        <translation>多数日志中的数字有下降，它们可能不全是任期。</translation>
    </message>
    <message>
        <source>The numbers only count up, and exceed a server&apos;s term. They are read as indexes.</source>
        <translation>这些数字只是递增，并且超过了某台服务器的任期，因此按索引读取。</translation>
    </message>
    <message>
        <source>The column “%1” is read as the indexes, and not as a server.</source>
        <translation>“%1”这一列被解读为索引，而不是服务器。</translation>
    </message>
    <message>
        <source>these words may name a server for each column. If so, begin each line below with its index, from 1 on. If not, delete them.</source>
        <translation>这些词可能是各列对应的服务器名。如果是，请在下面每一行的开头写上它的索引，从 1 开始；如果不是，请删除它们。</translation>
    </message>
    <message>
        <source>these numbers may be servers or indexes. Give the servers names, such as S1.</source>
        <translation>这些数字可能是服务器，也可能是索引。请为服务器命名，例如 S1。</translation>
    </message>
    <message>
        <source>The numbers before the colons count the entries, so each is an index. Write the term in its place, as in [1:put a] [1:put b]. If they are terms, delete the space after each colon.</source>
        <translation>冒号前的数字是条目的序号，因此都是索引。请在该位置写出任期，例如 [1:put a] [1:put b]。如果它们是任期，请删除每个冒号后的空格。</translation>
    </message>
    <message>
        <source>The numbers below “%1” are read as servers, and those beside it as indexes.</source>
        <translation>“%1”下方的数字被解读为服务器，旁边的数字被解读为索引。</translation>
    </message>
    <message>
        <source>The lines begin with numbers that count up, so they may be indexes. Each line is read as a server.</source>
        <translation>各行开头的数字逐一递增，因此可能是索引。这里把每一行解读为一台服务器。</translation>
    </message>
    <message>
        <source>Columns are not read: %1.</source>
        <translation>未读取的列：%1。</translation>
    </message>
    <message>
        <source>Remarks are not read: %1 in line %2.</source>
        <translation>未读取的备注：第 %2 行的 %1。</translation>
    </message>
    <message>
        <source>A name gets hyphens for its spaces: %1.</source>
        <translation>名称中的空格会变成连字符：%1。</translation>
    </message>
    <message>
        <source>Read as a server, but may be none: %1.</source>
        <translation>已读作服务器，但可能不是：%1。</translation>
    </message>
    <message>
        <source>A term, vote or state is taken from the words of a label: %1.</source>
        <translation>任期、投票或状态取自标签中的文字：%1。</translation>
    </message>
    <message>
        <source>Read as the command of the last entry: %1. For a state, write leader or crashed.</source>
        <translation>已读作最后一个条目的命令：%1。要表示状态，请写 leader 或 crashed。</translation>
    </message>
    <message>
        <source>Text that names a server is not read: %1 in line %2.</source>
        <translation>提到服务器的文字未被读取：第 %2 行的 %1。</translation>
    </message>
    <message>
        <source>A name gets hyphens for its spaces and signs: %1.</source>
        <translation>名称中的空格和符号已换成连字符：%1。</translation>
    </message>
    <message>
        <source>a name is one word</source>
        <translation>名称只有一个词</translation>
    </message>
    <message>
        <source>a name is the whole cell or label</source>
        <translation>名称是整个单元格或标签</translation>
    </message>
    <message>
        <source>the first line is a server</source>
        <translation>第一行是一台服务器</translation>
    </message>
    <message>
        <source>the first line has the indexes</source>
        <translation>第一行是索引</translation>
    </message>
</context>
<context>
    <name>SplitVote</name>
    <message>
        <source>The heartbeats of %1 restart all election timers. Crash %1 first, and then cause the split vote.</source>
        <translation>%1 的心跳会重置所有选举计时器。请先让 %1 崩溃，再造成选票瓜分。</translation>
    </message>
    <message>
        <source>%1 is collecting votes already. Step back to before its election, and then cause the split vote.</source>
        <translation>%1 已在收集选票。请退回到它发起选举之前，再造成选票瓜分。</translation>
    </message>
</context>
<context>
    <name>StaleReadCase</name>
    <message>
        <source>C2 asks %1 for x. May %1 answer now?</source>
        <translation>C2 向 %1 读取 x。%1 现在可以回答吗？</translation>
    </message>
    <message>
        <source>The mark in a log is that server&apos;s commitIndex.</source>
        <translation>日志中的标记是该服务器的 commitIndex。</translation>
    </message>
    <message>
        <source>%1 was elected in term 2, and adds no no-op. It answers reads without a log entry and without a lease. It knows only its own state and these messages. May it answer the read now?</source>
        <translation>%1 在任期 2 当选，不追加 no-op。它回答读取时不写日志条目，也不使用租约。它只知道自己的状态和下列消息。它现在可以回答这次读取吗？</translation>
    </message>
    <message>
        <source>After the read arrived, it sent heartbeats. None is answered yet.</source>
        <translation>读取到达后，它发送了心跳，还没有收到回复。</translation>
    </message>
    <message>
        <source>After the read arrived, it sent heartbeats. It has replies to them from %1.</source>
        <translation>读取到达后，它发送了心跳，并收到了 %1 对这些心跳的回复。</translation>
    </message>
    <message>
        <source>After the read, it also got replies from %1, to heartbeats that it had sent before the read.</source>
        <translation>读取到达后，它还收到了 %1 的回复，但对应的心跳是在读取之前发送的。</translation>
    </message>
    <message>
        <source>Just before the read, it got replies from %1.</source>
        <translation>就在读取到达之前，它收到了 %1 的回复。</translation>
    </message>
    <message>
        <source>Choose an answer.</source>
        <translation>请选择一个答案。</translation>
    </message>
    <message>
        <source>Yes</source>
        <translation>是</translation>
    </message>
    <message>
        <source>No: it may have been deposed</source>
        <translation>否：它可能已被取代</translation>
    </message>
    <message>
        <source>No: it may not know all committed entries</source>
        <translation>否：它可能不知道所有已提交的条目</translation>
    </message>
    <message>
        <source>No, for both reasons</source>
        <translation>否，两个原因都成立</translation>
    </message>
    <message>
        <source>Check two things: the replies since the read, and the term of the entry at the leader&apos;s commitIndex.</source>
        <translation>检查两件事：读取之后的回复，以及领导者 commitIndex 处条目的任期。</translation>
    </message>
    <message>
        <source>The value could be stale.</source>
        <translation>这个值可能已过时。</translation>
    </message>
    <message>
        <source>You have missed a reason.</source>
        <translation>你漏掉了一个原因。</translation>
    </message>
    <message>
        <source>Watch a stale read</source>
        <translation>观看一次过期读</translation>
    </message>
    <message>
        <source>A reason that you chose does not apply.</source>
        <translation>你选的原因中有一个不成立。</translation>
    </message>
    <message>
        <source>Watch the read</source>
        <translation>观看这次读取</translation>
    </message>
    <message>
        <source>That is a majority, so no later leader was elected before the read (§8).</source>
        <translation>这是多数派，所以在读取之前没有选出更晚的领导者（§8）。</translation>
    </message>
    <message>
        <source>Replies to earlier heartbeats do not count.</source>
        <translation>对更早心跳的回复不算数。</translation>
    </message>
    <message>
        <source>The others may have elected a new leader, which has changed x (§8).</source>
        <translation>其余服务器可能已选出新的领导者，并修改了 x（§8）。</translation>
    </message>
    <message>
        <source>%1 has committed no entry of its own term. So it cannot know that entry %2 is committed, and its state machine still has the older x (§8).</source>
        <translation>%1 还没有提交过自己任期的条目。所以它无法知道条目 %2 已提交，它的状态机里仍是旧的 x（§8）。</translation>
    </message>
    <message>
        <source>%1 has committed an entry of its own term. So entry %2 and all before it are committed and applied (§8).</source>
        <translation>%1 已提交过自己任期的条目。所以条目 %2 及之前的条目都已提交并应用（§8）。</translation>
    </message>
    <message>
        <source>In term 1, C1 has set x to %1, and has its reply. Now %2 leads term 2.</source>
        <translation>在任期 1，C1 把 x 设为 %1，并收到了回复。现在 %2 是任期 2 的领导者。</translation>
    </message>
    <message>
        <source>With a majority of replies and a committed entry of its term, %1 has answered: x is %2.</source>
        <translation>有了多数派的回复和一个自己任期的已提交条目，%1 已回答：x 是 %2。</translation>
    </message>
    <message>
        <source>%1 has answered at once that x is %2. But x was set to %3 before the read began. The read is stale (§8).</source>
        <translation>%1 立即回答 x 是 %2。但在读取开始之前，x 已被设为 %3。这次读取过时了（§8）。</translation>
    </message>
    <message>
        <source>%1 cannot reach %2. They have elected %3 and set x to %4. In this run, a leader answers a read at once.</source>
        <translation>%1 联系不上 %2。它们选出了 %3，并把 x 设为 %4。在这次运行中，领导者会立即回答读取。</translation>
    </message>
    <message>
        <source>In this run, it answers all the same.</source>
        <translation>在这次运行中，它仍然作了回答。</translation>
    </message>
    <message>
        <source>Including itself, %1 of %2 servers confirmed after the read that %3 leads.</source>
        <translation>读取之后，包括它自己在内，%2 台服务器中有 %1 台确认了 %3 是领导者。</translation>
    </message>
</context>
<context>
    <name>StopWords</name>
    <message>
        <source>No message arrived within %1 s of virtual time.</source>
        <translation>在 %1 s 虚拟时间内没有消息到达。</translation>
    </message>
    <message>
        <source>No election started within %1 s of virtual time, because the other servers receive heartbeats from %2. Crash %2 to see an election.</source>
        <translation>在 %1 s 虚拟时间内没有开始选举，因为其他服务器收到 %2 的心跳。让 %2 崩溃即可看到选举。</translation>
    </message>
    <message>
        <source>No election started within %1 s of virtual time.</source>
        <translation>在 %1 s 虚拟时间内没有开始选举。</translation>
    </message>
    <message>
        <source>No entry was committed within %1 s of virtual time, because all entries are committed. Send a command.</source>
        <translation>在 %1 s 虚拟时间内没有提交条目，因为所有条目都已提交。请发送一条命令。</translation>
    </message>
    <message>
        <source>No entry was committed within %1 s of virtual time.</source>
        <translation>在 %1 s 虚拟时间内没有提交任何条目。</translation>
    </message>
    <message>
        <source>%1 had no event within %2 s of virtual time.</source>
        <translation>在 %2 s 虚拟时间内 %1 上什么也没有发生。</translation>
    </message>
    <message>
        <source>The condition “%1” was not met within %2 s of virtual time.</source>
        <translation>在 %2 s 虚拟时间内条件“%1”没有满足。</translation>
    </message>
</context>
<context>
    <name>Story</name>
    <message>
        <source>%1 sends %2.</source>
        <translation>%1 发送 %2。</translation>
    </message>
    <message>
        <source>%1 gets the reply to %2: %3.</source>
        <translation>%1 得到对 %2 的回复：%3。</translation>
    </message>
    <message>
        <source>The rule “%1” is off.</source>
        <translation>规则“%1”已关闭。</translation>
    </message>
    <message>
        <source>%1 has counted %2: %3.</source>
        <translation>%1 计入了 %2：%3。</translation>
    </message>
    <message>
        <source>That is entry %1, of term %2.</source>
        <translation>这是条目 %1，任期为 %2。</translation>
    </message>
    <message>
        <source>It votes for itself.</source>
        <translation>它投票给自己。</translation>
    </message>
    <message>
        <source>Its own log is newer.</source>
        <translation>它自己的日志更新。</translation>
    </message>
</context>
<context>
    <name>TableFileWords</name>
    <message>
        <source>%1 cannot be read: %2. Name a text file with a table of logs.</source>
        <translation>无法读取 %1：%2。请指定一个含有日志表的文本文件。</translation>
    </message>
    <message>
        <source>it is not text</source>
        <translation>它不是文本</translation>
    </message>
</context>
<context>
    <name>TextInput</name>
    <message>
        <source>this is a NUL, so the file is binary, or UTF-16 without a byte-order mark; save it as UTF-8</source>
        <translation>这里是 NUL 字符，因此该文件是二进制文件，或是没有字节顺序标记的 UTF-16；请将其保存为 UTF-8</translation>
    </message>
    <message>
        <source>the file is not UTF-8, or this character is damaged; save it as UTF-8</source>
        <translation>该文件不是 UTF-8，或者这个字符已损坏；请将其保存为 UTF-8</translation>
    </message>
</context>
<context>
    <name>Time</name>
    <message>
        <source>%1 s</source>
        <translation>%1 s</translation>
    </message>
    <message>
        <source>%1 ms</source>
        <translation>%1 ms</translation>
    </message>
</context>
<context>
    <name>TimingAdvice</name>
    <message>
        <source>%1 ms</source>
        <translation>%1 ms</translation>
    </message>
    <message>
        <source>No leader will last: a heartbeat can take %1, but followers start an election after %2. Shorten the heartbeat interval, or increase the election timeout.</source>
        <translation>领导者无法持久：心跳可能需要 %1，而跟随者在 %2 后就发起选举。请缩短心跳间隔，或增大选举超时。</translation>
    </message>
    <message>
        <source>Elections may fail: votes can take %1 to arrive, but the next election can start after %2. Reduce the network latency, or increase the election timeout.</source>
        <translation>选举可能失败：选票可能需要 %1 才能到达，而下一次选举在 %2 后就可能开始。请降低网络延迟，或增大选举超时。</translation>
    </message>
    <message>
        <source>Split votes are likely: all election timeouts are within %1, but a RequestVote can take %2. Choose a wider range of election timeouts.</source>
        <translation>很可能选票瓜分：所有选举超时都在 %1 之内，而 RequestVote 可能需要 %2。请选择更宽的选举超时范围。</translation>
    </message>
</context>
<context>
    <name>ToleranceCase</name>
    <message>
        <source>Can this cluster still commit new commands?</source>
        <translation>这个集群还能提交新命令吗？</translation>
    </message>
    <message>
        <source>The faults last for ever.</source>
        <translation>故障会一直持续。</translation>
    </message>
    <message>
        <source>Servers may elect a new leader, and clients reach every running server. Can the cluster commit new commands? If so, could it still do that if any one more server crashed right now?</source>
        <translation>服务器可以选出新的领导者，客户端能联系到每台运行中的服务器。集群能提交新命令吗？如果能，此刻再有任意一台服务器崩溃，它还能提交吗？</translation>
    </message>
    <message>
        <source>The cluster is in joint consensus, and no server leads.</source>
        <translation>集群处于联合共识阶段，目前没有领导者。</translation>
    </message>
    <message>
        <source>Old voters: %1</source>
        <translation>旧的投票者：%1</translation>
    </message>
    <message>
        <source>New voters: %1</source>
        <translation>新的投票者：%1</translation>
    </message>
    <message>
        <source>Crashed: %1</source>
        <translation>已崩溃：%1</translation>
    </message>
    <message>
        <source>The network is split into {%1} and {%2}.</source>
        <translation>网络分成了 {%1} 和 {%2}。</translation>
    </message>
    <message>
        <source>Choose an answer.</source>
        <translation>请选择一个答案。</translation>
    </message>
    <message>
        <source>Yes, even after any one more crash</source>
        <translation>能，再有任意一台崩溃也能</translation>
    </message>
    <message>
        <source>Yes, but one more crash can stop it</source>
        <translation>能，但再有一台崩溃就可能不行</translation>
    </message>
    <message>
        <source>No</source>
        <translation>否</translation>
    </message>
    <message>
        <source>It cannot commit.</source>
        <translation>它不能提交。</translation>
    </message>
    <message>
        <source>It can commit.</source>
        <translation>它能提交。</translation>
    </message>
    <message>
        <source>One more crash does not stop it.</source>
        <translation>再有一台崩溃也不会让它停止。</translation>
    </message>
    <message>
        <source>One more crash can stop it.</source>
        <translation>再有一台崩溃就可能让它停止。</translation>
    </message>
    <message>
        <source>Suppose that %1 crashes too.</source>
        <translation>假设 %1 也崩溃了。</translation>
    </message>
    <message>
        <source>Any other single crash leaves enough servers too.</source>
        <translation>换成其他任意一台崩溃，剩下的服务器也足够。</translation>
    </message>
    <message>
        <source>A majority counts all voters, also those that are down or cut off.</source>
        <translation>多数派按所有投票者计算，包括宕机的和被隔开的。</translation>
    </message>
    <message>
        <source>Watch a command</source>
        <translation>观看一条命令</translation>
    </message>
    <message>
        <source>The command is committed.</source>
        <translation>命令已提交。</translation>
    </message>
    <message>
        <source>The command is not committed.</source>
        <translation>命令没有提交。</translation>
    </message>
    <message>
        <source>Running: %1.</source>
        <translation>运行中：%1。</translation>
    </message>
    <message>
        <source>Running on the better side of the split: %1.</source>
        <translation>在分区中较有利的一侧运行的有：%1。</translation>
    </message>
    <message>
        <source>That is %1 of %2 servers. Elections and commits need a majority, which is %3 (§5.2, §5.3).</source>
        <translation>这是 %2 台服务器中的 %1 台。选举和提交都需要多数派，即 %3 台（§5.2、§5.3）。</translation>
    </message>
    <message>
        <source>That is %1 of %2 old voters, and %3 of %4 new ones. Joint consensus needs more than half of each (§6).</source>
        <translation>这是 %2 个旧投票者中的 %1 个，以及 %4 个新投票者中的 %3 个。联合共识需要两者各自过半（§6）。</translation>
    </message>
</context>
<context>
    <name>Trace</name>
    <message>
        <source>%1: the trace cannot be read (%2); check the file name and the permissions</source>
        <translation>%1：无法读取跟踪文件（%2）；请检查文件名和权限</translation>
    </message>
    <message>
        <source>%1 was just created, so its log must be empty</source>
        <translation>%1 刚创建，它的日志必须为空</translation>
    </message>
    <message>
        <source>%1 is up; a &quot;restart&quot; must follow a &quot;crash&quot;</source>
        <translation>%1 正在运行；&quot;restart&quot; 必须在 &quot;crash&quot; 之后</translation>
    </message>
    <message>
        <source>%1 is down; its next event must be a &quot;restart&quot;</source>
        <translation>%1 已宕机；它的下一个事件必须是 &quot;restart&quot;</translation>
    </message>
    <message>
        <source>%1 sends a message whose &quot;from&quot; is %2</source>
        <translation>%1 发送的消息其 &quot;from&quot; 是 %2</translation>
    </message>
    <message>
        <source>%1 receives a message whose &quot;to&quot; is %2</source>
        <translation>%1 收到的消息其 &quot;to&quot; 是 %2</translation>
    </message>
    <message>
        <source>message %1 was injected at %2 and must be received at that time</source>
        <translation>消息 %1 是在 %2 注入的，必须在同一时刻收到</translation>
    </message>
    <message>
        <source>message %1 differs from the message that was sent with this id</source>
        <translation>消息 %1 与以此编号发送的消息不同</translation>
    </message>
    <message>
        <source>%1 appends entry %2, but its log ends at entry %3</source>
        <translation>%1 追加条目 %2，但它的日志止于 %3</translation>
    </message>
    <message>
        <source>%1 writes entry %2 to the ledger, but its log has another entry there</source>
        <translation>%1 把条目 %2 写入 leader_logs.db，但它的日志在该处是另一个条目</translation>
    </message>
    <message>
        <source>%1 has no open command %2 that could return</source>
        <translation>%1 没有未完成的命令 %2 可以返回</translation>
    </message>
    <message>
        <source>&quot;st&quot; says that the log of %1 ends at entry %2 of term %3; by the earlier lines it ends at entry %4 of term %5</source>
        <translation>&quot;st&quot; 说 %1 的日志止于任期 %3 的条目 %2；按前面各行，它止于任期 %5 的条目 %4</translation>
    </message>
    <message>
        <source>cancelled</source>
        <translation>已取消</translation>
    </message>
    <message>
        <source>the file is empty; a trace begins with a header line</source>
        <translation>文件是空的；跟踪文件以文件头开始</translation>
    </message>
    <message>
        <source>is missing; trace.md in the manual lists the fields of each line</source>
        <translation>缺失；手册中的 trace.md 列出了每行的字段</translation>
    </message>
    <message>
        <source>is %1, it must be %2</source>
        <translation>是 %1，必须是 %2</translation>
    </message>
    <message>
        <source>is %1, it may be at most %2</source>
        <translation>是 %1，最多可以是 %2</translation>
    </message>
    <message>
        <source>is %1; a name has 1 to 32 letters, digits, - and _</source>
        <translation>是 %1；名字由 1 到 32 个字母、数字、- 和 _ 组成</translation>
    </message>
    <message>
        <source>is %1, which is not a server; name servers in the header or add them with &quot;create&quot;</source>
        <translation>是 %1，不是服务器；请在文件头列出服务器，或用 &quot;create&quot; 加入</translation>
    </message>
    <message>
        <source>is %1, one client too many; a trace has at most %2</source>
        <translation>是 %1，客户端多了一个；跟踪文件最多有 %2 个</translation>
    </message>
    <message>
        <source>has %1 servers; it must have 1 to %2</source>
        <translation>有 %1 台服务器；应为 1 到 %2 台</translation>
    </message>
    <message>
        <source>%1 is given twice; keep one</source>
        <translation>%1 出现了两次；请只保留一个</translation>
    </message>
    <message>
        <source>is %1; write two numbers, the shortest and the longest time in microseconds</source>
        <translation>是 %1；请写两个数：以微秒计的最短和最长时间</translation>
    </message>
    <message>
        <source>must be &quot;implicit&quot; or &quot;explicit&quot;</source>
        <translation>必须是 &quot;implicit&quot; 或 &quot;explicit&quot;</translation>
    </message>
    <message>
        <source>the first line must be the header (&quot;ev&quot;:&quot;header&quot;)</source>
        <translation>第一行必须是文件头（&quot;ev&quot;:&quot;header&quot;）</translation>
    </message>
    <message>
        <source>is &quot;%1&quot;; Flotilla reads flotilla-trace/1</source>
        <translation>是 &quot;%1&quot;；Flotilla 可读取 flotilla-trace/1</translation>
    </message>
    <message>
        <source>has %1 sets of voters; Flotilla does not support joint configurations, only one set</source>
        <translation>有 %1 组投票者；Flotilla 不支持联合配置，只支持一组</translation>
    </message>
    <message>
        <source>must have the state of all servers, in the order of &quot;servers&quot;</source>
        <translation>必须有所有服务器的状态，次序与 &quot;servers&quot; 相同</translation>
    </message>
    <message>
        <source>has more servers than &quot;servers&quot;</source>
        <translation>的服务器比 &quot;servers&quot; 多</translation>
    </message>
    <message>
        <source>does not end at lastLogIndex %1 of &quot;st&quot;</source>
        <translation>没有止于 &quot;st&quot; 的 lastLogIndex %1</translation>
    </message>
    <message>
        <source>is &quot;%1&quot;; it must be Follower, Candidate or Leader</source>
        <translation>是 &quot;%1&quot;；必须是 Follower、Candidate 或 Leader</translation>
    </message>
    <message>
        <source>is %1, greater than lastLogIndex %2</source>
        <translation>是 %1，大于 lastLogIndex %2</translation>
    </message>
    <message>
        <source>is %1, greater than commitIndex %2</source>
        <translation>是 %1，大于 commitIndex %2</translation>
    </message>
    <message>
        <source>must have the same servers as nextIndex</source>
        <translation>必须与 nextIndex 有相同的服务器</translation>
    </message>
    <message>
        <source>has &quot;%1&quot;: %2; it maps servers to indexes</source>
        <translation>有 &quot;%1&quot;：%2；它把服务器对应到索引</translation>
    </message>
    <message>
        <source>is %1, it must be %2: messages are numbered in the order in which they are sent, duplicated or injected</source>
        <translation>是 %1，必须是 %2：消息按发送、复制或注入的次序编号</translation>
    </message>
    <message>
        <source>is %1, but no message with this id is in flight; its &quot;send&quot; is missing, or it has already arrived or been dropped</source>
        <translation>是 %1，但没有此编号的在途消息；缺少它的 &quot;send&quot;，或它已到达或被丢弃</translation>
    </message>
    <message>
        <source>is &quot;%1&quot;, it must be ok, fail, unknown or redirect</source>
        <translation>是 &quot;%1&quot;，必须是 ok、fail、unknown 或 redirect</translation>
    </message>
    <message>
        <source>is %1, a name that is already in use</source>
        <translation>是 %1，此名字已被使用</translation>
    </message>
    <message>
        <source>is one server too many; a trace has at most %1</source>
        <translation>多了一台服务器；跟踪文件最多有 %1 台</translation>
    </message>
    <message>
        <source>must be a server in a &quot;%1&quot; event</source>
        <translation>在 &quot;%1&quot; 事件中必须是服务器</translation>
    </message>
    <message>
        <source>must name a server or client</source>
        <translation>必须写明服务器或客户端</translation>
    </message>
    <message>
        <source>must be loss, partition, crash or user</source>
        <translation>必须是 loss、partition、crash 或 user</translation>
    </message>
    <message>
        <source>is &quot;%1&quot;, an unknown event; trace.md in the manual lists all events</source>
        <translation>是 &quot;%1&quot;，未知的事件；手册中的 trace.md 列出了所有事件</translation>
    </message>
    <message>
        <source>must be submit, put, get, append or cas</source>
        <translation>必须是 submit、put、get、append 或 cas</translation>
    </message>
    <message>
        <source>line %1</source>
        <translation>第 %1 行</translation>
    </message>
    <message>
        <source>a trace has at most %1 lines; split it into two files</source>
        <translation>跟踪文件最多有 %1 行；请分成两个文件</translation>
    </message>
    <message>
        <source>the line has %1 bytes; at most %2 are allowed</source>
        <translation>此行有 %1 字节；最多允许 %2 字节</translation>
    </message>
    <message>
        <source>is %1, it must be %2: lines are numbered from 0 without gaps</source>
        <translation>是 %1，必须是 %2：各行从 0 起连续编号</translation>
    </message>
    <message>
        <source>is %1, earlier than the previous line at %2</source>
        <translation>是 %1，早于前一行的 %2</translation>
    </message>
    <message>
        <source>%1: the trace cannot be written (%2); choose a writable folder, on a disk with free space</source>
        <translation>%1：无法写入跟踪文件（%2）；请选择可写的文件夹，且磁盘有可用空间</translation>
    </message>
    <message>
        <source>%1: another program changed the file while it was being read; open it again when the program has finished</source>
        <translation>%1：读取时另一个程序更改了该文件；请在该程序完成后重新打开</translation>
    </message>
    <message>
        <source>%1 takes a snapshot up to entry %2 of term %3, but its log has no such entry</source>
        <translation>%1 生成了直到任期 %3 的条目 %2 的快照，但其日志中没有这个条目</translation>
    </message>
    <message>
        <source>has %1 sets of voters; it must have one, or two in joint consensus</source>
        <translation>有 %1 组投票者；必须是一组，联合共识中是两组</translation>
    </message>
    <message>
        <source>is &quot;%1&quot;; it must be RequestVote, AppendEntries, InstallSnapshot, ClientRequest, one of their replies or TimeoutNow</source>
        <translation>是“%1”；必须是 RequestVote、AppendEntries、InstallSnapshot、ClientRequest、它们的回复之一或 TimeoutNow</translation>
    </message>
    <message>
        <source>%1 is up; this event must follow a &quot;crash&quot;</source>
        <translation>%1 正在运行；此事件必须在 &quot;crash&quot; 之后</translation>
    </message>
    <message>
        <source>must be RequestVote, RequestVoteReply, AppendEntriesReply or InstallSnapshotReply</source>
        <translation>必须是 RequestVote、RequestVoteReply、AppendEntriesReply 或 InstallSnapshotReply</translation>
    </message>
    <message>
        <source>%1: a pipe can be read only once; save the trace to a file</source>
        <translation>%1：管道只能读取一次；请把跟踪内容保存为文件</translation>
    </message>
</context>
<context>
    <name>Violation</name>
    <message>
        <source>%1 votes for %2 in term %3, but it has already voted for %4</source>
        <translation>%1 在任期 %3 投票给 %2，但它已投票给 %4</translation>
    </message>
    <message>
        <source>%1 has replied in term %2, but this term is not on its disk</source>
        <translation>%1 已在任期 %2 回复，但该任期不在它的磁盘上</translation>
    </message>
    <message>
        <source>%1 has voted for %2 in term %3, but this vote is not on its disk</source>
        <translation>%1 在任期 %3 投票给 %2，但该选票不在它的磁盘上</translation>
    </message>
    <message>
        <source>%1 has confirmed the entries up to %2, but they are not all on its disk</source>
        <translation>%1 已确认到 %2 为止的条目，但它们并不都在它的磁盘上</translation>
    </message>
    <message>
        <source>entry %3 applies command %1 of %2 a second time, after its command %4 (entry %5)</source>
        <translation>条目 %3 再次应用了 %2 的命令 %1，在其命令 %4（条目 %5）之后</translation>
    </message>
    <message>
        <source>%1 is the leader of term %2, but entries up to %3 of its own log have changed</source>
        <translation>%1 是任期 %2 的领导者，但它自己日志中到 %3 为止的条目被更改了</translation>
    </message>
    <message>
        <source>%1 and %4 both have an entry %2 of term %3, but their logs differ up to there</source>
        <translation>%1 和 %4 都有任期 %3 的条目 %2，但到该处为止的日志不同</translation>
    </message>
    <message>
        <source>%1 has committed entries up to %2 that differ from the entries committed before</source>
        <translation>%1 提交了到 %2 为止的条目，它们与之前提交的条目不同</translation>
    </message>
    <message>
        <source>%1, the leader of term %2, commits entry %3 of term %4 by counting its copies</source>
        <translation>任期 %2 的领导者 %1 靠统计副本数提交了任期 %4 的条目 %3</translation>
    </message>
    <message>
        <source>the committed entry %2 is not on a majority, but on %4 of %5 servers: %3</source>
        <translation>已提交的条目 %2 不在多数派上，只在 %5 台服务器中的 %4 台上：%3</translation>
    </message>
    <message>
        <source>currentTerm of %1 decreased from %2 to %3</source>
        <translation>%1 的 currentTerm 从 %2 减小到 %3</translation>
    </message>
    <message>
        <source>commitIndex of %1 decreased from %2 to %3</source>
        <translation>%1 的 commitIndex 从 %2 减小到 %3</translation>
    </message>
    <message>
        <source>the snapshot of %1 includes entries up to %2, but only those up to %3 are committed</source>
        <translation>%1 的快照包含直到 %2 的条目，但只有直到 %3 的条目已提交</translation>
    </message>
    <message>
        <source>the snapshot of %1 up to entry %2 differs from the state that the committed entries lead to</source>
        <translation>%1 直到条目 %2 的快照与已提交条目得出的状态不同</translation>
    </message>
    <message>
        <source>%1 and another server both have an entry %2 of term %3, but their logs differ up to there</source>
        <translation>%1 和另一台服务器都有任期 %3 的条目 %2，但到该处为止的日志不同</translation>
    </message>
    <message>
        <source>the committed entry %2 is not on a majority, but on 0 of %3 servers: no voter</source>
        <translation>已提交的条目 %2 不在多数派上：%3 台投票服务器中没有一台有它</translation>
    </message>
    <message>
        <source>%1 and %2 were both elected in term %3</source>
        <translation>%1 和 %2 都在任期 %3 当选</translation>
    </message>
    <message>
        <source>This %1</source>
        <translation>这会%1</translation>
    </message>
    <message>
        <source>the rule “%1” is violated</source>
        <translation>规则“%1”被违反</translation>
    </message>
    <message>
        <source>%1 is violated</source>
        <translation>%1 被违反</translation>
    </message>
    <message>
        <source>%1 has led term %2 without entry %3, which is now committed in term %4</source>
        <translation>%1 曾领导任期 %2，但当时缺少现已在任期 %4 提交的条目 %3</translation>
    </message>
    <message>
        <source>no value</source>
        <translation>没有值</translation>
    </message>
    <message>
        <source>no order of the calls explains their answers</source>
        <translation>这些调用的任何顺序都无法解释它们的回复</translation>
    </message>
    <message>
        <source>%1 read %2 after %3 had read %4</source>
        <translation>在 %3 读到 %4 之后，%1 读到了 %2</translation>
    </message>
    <message>
        <source>%1 read %2 after %3 was confirmed</source>
        <translation>在 %3 得到确认之后，%1 读到了 %2</translation>
    </message>
    <message>
        <source>no order of the calls explains that %1 got %2 for %3</source>
        <translation>这些调用的任何顺序都无法解释 %1 执行 %3 时得到 %2</translation>
    </message>
    <message>
        <source>Safety was not checked while the checks were turned off.</source>
        <translation>检查关闭期间，没有检查安全性。</translation>
    </message>
    <message>
        <source>%1 is not checked on %2, while a rule that ensures it is off.</source>
        <translation>保证它的规则关闭期间，不在 %2 上检查 %1。</translation>
    </message>
    <message>
        <source>Linearizability was not checked for %1 of the replies about %2, because too many calls overlapped.</source>
        <translation>重叠的调用太多，关于 %2 的回复中有 %1 个没有检查线性一致性。</translation>
    </message>
    <message>
        <source>Leader Completeness was not checked for old leaders, because a commit became known after their logs were forgotten.</source>
        <translation>没有检查旧领导者的领导者完整性，因为得知某次提交时，它们的日志已被遗忘。</translation>
    </message>
    <message>
        <source>The values in snapshots were not checked on %1, because they or their entries are unknown.</source>
        <translation>没有检查 %1 上快照中的值，因为这些值或其条目未知。</translation>
    </message>
    <message>
        <source>Ledger was not checked, because a trace lacks the rows that its run began with.</source>
        <translation>没有检查 leader_logs.db，因为跟踪文件中没有运行开始时已有的行。</translation>
    </message>
    <message>
        <source>The rest of the trace was not checked: %1</source>
        <translation>跟踪文件的其余部分没有检查：%1</translation>
    </message>
    <message>
        <source>%1 leads term %2, but its log differs from the entries up to %3, which were committed in term %4 or earlier</source>
        <translation>%1 是任期 %2 的领导者，但它的日志与直到 %3 的条目不同，这些条目已在任期 %4 或更早提交</translation>
    </message>
</context>
<context>
    <name>VoteReplyCase</name>
    <message>
        <source>Its votedFor afterwards:</source>
        <translation>之后它的 votedFor：</translation>
    </message>
    <message>
        <source>%1 has voted for %2 in term %3, and has one vote per term (§5.2).</source>
        <translation>%1 已在任期 %3 投票给 %2，而每个任期只有一票（§5.2）。</translation>
    </message>
    <message>
        <source>The candidate&apos;s log ends in term %1, and that of %2 in term %3. The later term counts, whatever the lengths.</source>
        <translation>候选者的日志以任期 %1 结尾，%2 的日志以任期 %3 结尾。无论长短，任期更晚的日志更新。</translation>
    </message>
    <message>
        <source>Both logs end in the same term, so the length counts: %1 for the candidate, %2 for %3.</source>
        <translation>两份日志以相同的任期结尾，所以比较长度：候选者是 %1，%3 是 %2。</translation>
    </message>
    <message>
        <source>%1 has not voted in term %2, and grants its vote (§5.4.1).</source>
        <translation>%1 在任期 %2 还没有投票，于是投出这一票（§5.4.1）。</translation>
    </message>
    <message>
        <source>%1 refuses its vote (§5.4.1).</source>
        <translation>%1 拒绝投票（§5.4.1）。</translation>
    </message>
    <message>
        <source>It records the vote in votedFor before it replies (Figure 2).</source>
        <translation>它在回复之前把这一票记入 votedFor（图 2）。</translation>
    </message>
    <message>
        <source>votedFor belongs to one term. In the new term, the server has not voted (Figure 2).</source>
        <translation>votedFor 只属于一个任期。在新的任期里，该服务器还没有投票（图 2）。</translation>
    </message>
    <message>
        <source>A refusal in the same term leaves votedFor as it is (Figure 2).</source>
        <translation>同一任期内的拒绝不改变 votedFor（图 2）。</translation>
    </message>
    <message>
        <source>nobody</source>
        <translation>无</translation>
    </message>
    <message>
        <source>The log of %1 is empty. No log is less up to date than an empty one.</source>
        <translation>%1 的日志为空。没有哪份日志比空日志更旧。</translation>
    </message>
</context>
<context>
    <name>WhoWinsCase</name>
    <message>
        <source>All election timers start now. Who becomes the leader?</source>
        <translation>所有选举计时器现在同时启动。谁会成为领导者？</translation>
    </message>
    <message>
        <source>No server leads, and no message is dropped. Each server always uses the same election timeout. Which server becomes the leader first?</source>
        <translation>目前没有领导者，也没有消息会被丢弃。每台服务器始终使用同一个选举超时。哪台服务器最先成为领导者？</translation>
    </message>
    <message>
        <source>A message takes %1 ms.</source>
        <translation>一条消息需要 %1 ms。</translation>
    </message>
    <message>
        <source>To and from %1, it takes %2 ms.</source>
        <translation>发往或来自 %1 的消息需要 %2 ms。</translation>
    </message>
    <message>
        <source>Choose the server that becomes the leader first.</source>
        <translation>请选择最先成为领导者的服务器。</translation>
    </message>
    <message>
        <source>Take the timeouts in order. A server restarts its timer when it grants a vote, but not when it refuses one.</source>
        <translation>按顺序看各个超时。服务器投出选票时会重启计时器，拒绝投票时则不会。</translation>
    </message>
    <message>
        <source>Watch the election</source>
        <translation>观看选举</translation>
    </message>
    <message>
        <source>At %1 ms, %2 starts an election for term %3.</source>
        <translation>在 %1 ms，%2 发起任期 %3 的选举。</translation>
    </message>
    <message>
        <source>At %1 ms it has the votes of %2, and is the leader (§5.2).</source>
        <translation>在 %1 ms，它得到了 %2 的选票，成为领导者（§5.2）。</translation>
    </message>
    <message>
        <source>Its RequestVote reaches %1 after another vote or a later term.</source>
        <translation>它的 RequestVote 到达 %1 时，对方已经投过票或进入了更晚的任期。</translation>
    </message>
    <message>
        <source>At %1 ms another server is the leader. By then, %2 has collected %3 of the %4 votes that it needs (§5.2).</source>
        <translation>在 %1 ms，另一台服务器成为领导者。此时 %2 只得到所需 %4 票中的 %3 票（§5.2）。</translation>
    </message>
    <message>
        <source>%1 is down, so it starts no election (§5.2).</source>
        <translation>%1 已宕机，所以不会发起选举（§5.2）。</translation>
    </message>
    <message>
        <source>At %1 ms, %2 votes for %3 and restarts its election timer. So it does not time out at %4 ms (§5.2).</source>
        <translation>在 %1 ms，%2 投票给 %3，并重启选举计时器。所以它不会在 %4 ms 超时（§5.2）。</translation>
    </message>
    <message>
        <source>Another server is the leader at %1 ms, before %2 times out at %3 ms (§5.2).</source>
        <translation>在 %1 ms，另一台服务器已成为领导者，而 %2 要到 %3 ms 才超时（§5.2）。</translation>
    </message>
    <message>
        <source>Each server&apos;s election timeout is beside its log.</source>
        <translation>每台服务器的选举超时标在它的日志旁边。</translation>
    </message>
    <message>
        <source>A server restarts its timer only when it starts an election or grants a vote.</source>
        <translation>服务器只在发起选举或投出赞成票时才重启计时器。</translation>
    </message>
    <message>
        <source>The election timeout of %1 is %2 ms.</source>
        <translation>%1 的选举超时是 %2 ms。</translation>
    </message>
</context>
<context>
    <name>WholePlayer</name>
    <message>
        <source>earlier lines have already taken the run past that time</source>
        <translation>前面的行已使运行越过了那个时间</translation>
    </message>
</context>
<context>
    <name>Why</name>
    <message>
        <source>entry %1</source>
        <translation>条目 %1</translation>
    </message>
    <message>
        <source>entries %1 to %2</source>
        <translation>条目 %1 到 %2</translation>
    </message>
    <message>
        <source>%1 rejected AppendEntries from %2: its term %3 is older than the term %4 of %1</source>
        <translation>%1 拒绝了 %2 的 AppendEntries：其任期 %3 早于 %1 的任期 %4</translation>
    </message>
    <message>
        <source>%1 rejected AppendEntries from %2: prevLogIndex is %3, but the log of %1 ends at entry %4</source>
        <translation>%1 拒绝了 %2 的 AppendEntries：prevLogIndex 是 %3，而 %1 的日志止于条目 %4</translation>
    </message>
    <message>
        <source>%1 rejected AppendEntries from %2: entry %3 (prevLogIndex) has term %4, not %5 (prevLogTerm). The first entry of term %4 is entry %6</source>
        <translation>%1 拒绝了 %2 的 AppendEntries：条目 %3（prevLogIndex）属于任期 %4，而不是 %5（prevLogTerm）。任期 %4 的第一个条目是 %6</translation>
    </message>
    <message>
        <source>prevLogIndex is 0, which always matches</source>
        <translation>prevLogIndex 是 0，总是匹配</translation>
    </message>
    <message>
        <source>Entry %2 (prevLogIndex) of %1 has term %3 (prevLogTerm), as on %4</source>
        <translation>%1 的条目 %2（prevLogIndex）属于任期 %3（prevLogTerm），与 %4 上的相同</translation>
    </message>
    <message>
        <source>%1. So the log of %2 matches the log of %3 up to there</source>
        <translation>%1。所以到那里为止 %2 的日志与 %3 的匹配</translation>
    </message>
    <message>
        <source>%1. It already had the entries up to %2, so nothing changed</source>
        <translation>%1。它已经有到 %2 为止的条目，所以没有变化</translation>
    </message>
    <message>
        <source>%1. But entry %2 had term %3, not %4. So it deleted this entry and all later ones, and appended %5</source>
        <translation>%1。但条目 %2 属于任期 %3，而不是 %4。所以它删除该条目及其后所有条目，并追加 %5</translation>
    </message>
    <message>
        <source>%1. So it appended %2</source>
        <translation>%1。所以它追加了 %2</translation>
    </message>
    <message>
        <source>%1. So %2 appended %3</source>
        <translation>%1。所以 %2 追加了 %3</translation>
    </message>
    <message>
        <source>%1 received term %3 from %2, newer than its own term %4. So it became a follower in term %3</source>
        <translation>%1 从 %2 收到任期 %3，比自己的任期 %4 新。所以它成为任期 %3 的跟随者</translation>
    </message>
    <message>
        <source>%1 ignored the reply from %2: it is no longer the leader of term %3</source>
        <translation>%1 忽略了 %2 的回复：它不再是任期 %3 的领导者</translation>
    </message>
    <message>
        <source>%1 replied to %2: its log matches up to entry %3 (matchIndex)</source>
        <translation>%1 回复 %2：它的日志到条目 %3 为止匹配（matchIndex）</translation>
    </message>
    <message>
        <source>%1 was rejected by %2 and reduced nextIndex from %3 to %4, to find the last matching entry</source>
        <translation>%1 被 %2 拒绝，把 nextIndex 从 %3 减到 %4，以找到最后一个匹配的条目</translation>
    </message>
    <message>
        <source>%1 had just become leader of term %2. So it sent AppendEntries to all servers, starting after its last entry (nextIndex %3)</source>
        <translation>%1 刚成为任期 %2 的领导者。所以它向所有服务器发送 AppendEntries，从自己的最后一个条目之后开始（nextIndex %3）</translation>
    </message>
    <message>
        <source>As leader of term %1, %2 sent a heartbeat to %3 with prevLogIndex %4 and prevLogTerm %5</source>
        <translation>作为任期 %1 的领导者，%2 向 %3 发送心跳，其 prevLogIndex 为 %4，prevLogTerm 为 %5</translation>
    </message>
    <message>
        <source>%1, the leader of term %2, sent %3 the entries from nextIndex on: %4</source>
        <translation>任期 %2 的领导者 %1 把从 nextIndex 起的条目发给 %3：%4</translation>
    </message>
    <message>
        <source>%1 was rejected by %2 and reduced nextIndex to %3, to find the last matching entry</source>
        <translation>%1 被 %2 拒绝，把 nextIndex 减到 %3，以找到最后一个匹配的条目</translation>
    </message>
    <message>
        <source>%1 received no reply in time, so it sent its command to the next server, %2</source>
        <translation>%1 没有及时收到回复，所以把命令发给下一台服务器 %2</translation>
    </message>
    <message>
        <source>%1 sent its command to %2, the server it knows</source>
        <translation>%1 把命令发给它所知道的服务器 %2</translation>
    </message>
    <message>
        <source>%1 is not the leader, so it redirected %2 to %3, which it follows in term %4</source>
        <translation>%1 不是领导者，所以把 %2 重定向到 %3，也就是它在任期 %4 跟随的服务器</translation>
    </message>
    <message>
        <source>%1 is not the leader and knows no leader of term %2, so it rejected the command of %3</source>
        <translation>%1 不是领导者，也不知道任期 %2 的领导者，所以拒绝了 %3 的命令</translation>
    </message>
    <message>
        <source>%3, the leader of term %4, received the command %2 from %1 and appended it to its log as entry %5</source>
        <translation>任期 %4 的领导者 %3 收到来自 %1 的命令%2，并把它作为条目 %5 追加到日志</translation>
    </message>
    <message>
        <source>%1 already had the command %3 from %2, so it did not append it again</source>
        <translation>%1 已经有 %2 的命令%3，所以没有再追加一次</translation>
    </message>
    <message>
        <source>%2 redirected %1 to %3, the leader it knows</source>
        <translation>%2 把 %1 重定向到 %3，即它所知道的领导者</translation>
    </message>
    <message>
        <source>%2 knew no leader, so %1 waits and then tries another server</source>
        <translation>%2 不知道领导者，所以 %1 等待片刻，再试另一台服务器</translation>
    </message>
    <message>
        <source>%1 received the reply from %2: its command is done</source>
        <translation>%1 收到 %2 的回复：它的命令已完成</translation>
    </message>
    <message>
        <source>%1 received the reply from %2: its command is committed and applied as entry %3</source>
        <translation>%1 收到 %2 的回复：它的命令已提交，并作为条目 %3 应用</translation>
    </message>
    <message>
        <source>%1 sent this to %2 as the leader of term %3</source>
        <translation>%1 把它发给任期 %3 的领导者 %2</translation>
    </message>
    <message>
        <source>%1 sent its command to %2, which it considers the leader</source>
        <translation>%1 把命令发给它认为是领导者的服务器 %2</translation>
    </message>
    <message>
        <source>%1 → %3: %2 dropped, %3 is down</source>
        <translation>%1 → %3：%2被丢弃，%3 已宕机</translation>
    </message>
    <message>
        <source>%1 → %3: %2 dropped, the link is cut</source>
        <translation>%1 → %3：%2被丢弃，链路已断开</translation>
    </message>
    <message>
        <source>The link from %1 to %2 was cut</source>
        <translation>从 %1 到 %2 的链路被断开</translation>
    </message>
    <message>
        <source>The link from %1 to %2 began to lose all messages</source>
        <translation>从 %1 到 %2 的链路开始丢失所有消息</translation>
    </message>
    <message>
        <source>%1 → %3: %2 dropped by you</source>
        <translation>%1 → %3：%2被你丢弃</translation>
    </message>
    <message>
        <source>%1 → %3: %2 dropped, random loss</source>
        <translation>%1 → %3：%2被丢弃，随机丢失</translation>
    </message>
    <message>
        <source>%1 already knew entry %2 as committed when the recording began</source>
        <translation>记录开始时 %1 已知条目 %2 已提交</translation>
    </message>
    <message>
        <source>itself</source>
        <translation>自己</translation>
    </message>
    <message>
        <source>%1. Entry %2 of the earlier term %3 is committed with it</source>
        <translation>%1。较早任期 %3 的条目 %2 随它一起提交</translation>
    </message>
    <message>
        <source>%1. The earlier entry %2 is committed with it</source>
        <translation>%1。较早的条目 %2 随它一起提交</translation>
    </message>
    <message>
        <source>%1 learned from its leader that entry %2 is committed</source>
        <translation>%1 从它的领导者得知条目 %2 已提交</translation>
    </message>
    <message>
        <source>%1 received leaderCommit %3 from %2, and its log matches up to entry %4. So it set commitIndex to the smaller value, %5</source>
        <translation>%1 从 %2 收到 leaderCommit %3，它的日志到条目 %4 为止匹配。所以它把 commitIndex 设为较小的值 %5</translation>
    </message>
    <message>
        <source>%1 replied to %2 that its log matches up to entry %3</source>
        <translation>%1 回复 %2：它的日志到条目 %3 为止匹配</translation>
    </message>
    <message>
        <source>Entry %1 was already in the log of %2 when the recording began</source>
        <translation>记录开始时条目 %1 已在 %2 的日志里</translation>
    </message>
    <message>
        <source>%1, the new leader of term %2, appended a no-op as entry %3. A leader can only count replicas for entries of its own term</source>
        <translation>任期 %2 的新领导者 %1 追加了 no-op，即条目 %3。领导者只能统计本任期条目的副本数</translation>
    </message>
    <message>
        <source>%2, the leader of term %3, received %1 and appended it to its log as entry %4</source>
        <translation>任期 %3 的领导者 %2 收到 %1，并把它作为条目 %4 追加到日志</translation>
    </message>
    <message>
        <source>%1 was in term %2 when the recording began</source>
        <translation>记录开始时 %1 处于任期 %2</translation>
    </message>
    <message>
        <source>%1 received the newer term %2 in term %3. So it became a follower in term %2</source>
        <translation>%1 在任期 %3 收到更高的任期 %2。所以它成为任期 %2 的跟随者</translation>
    </message>
    <message>
        <source>%1 received term %2 from %3 (%4), newer than its own term %5. So it became a follower in term %2</source>
        <translation>%1 从 %3（%4）收到任期 %2，比自己的任期 %5 新。所以它成为任期 %2 的跟随者</translation>
    </message>
    <message>
        <source>%1 started as a follower, like all servers</source>
        <translation>%1 以跟随者启动，所有服务器都是如此</translation>
    </message>
    <message>
        <source>%1 was restarted. Every server starts as a follower</source>
        <translation>%1 被重启。每台服务器启动时都是跟随者</translation>
    </message>
    <message>
        <source>%1 follows %2: it received AppendEntries of term %3, which is not older than its own term</source>
        <translation>%1 跟随 %2：它收到任期 %3 的 AppendEntries，该任期不早于它自己的</translation>
    </message>
    <message>
        <source>%1 was down when the recording began</source>
        <translation>记录开始时 %1 已宕机</translation>
    </message>
    <message>
        <source>%1 crashed. Its term, vote and log are still on its disk</source>
        <translation>%1 崩溃了。它的任期、选票和日志仍在磁盘上</translation>
    </message>
    <message>
        <source>%1 ms</source>
        <translation>%1 ms</translation>
    </message>
    <message>
        <source>%1 rejected the RequestVote from %2: its term %3 is older than the term %4 of %1</source>
        <translation>%1 拒绝了 %2 的 RequestVote：其任期 %3 早于 %1 的任期 %4</translation>
    </message>
    <message>
        <source>%1 rejected the RequestVote from %2: it was a candidate in term %3 itself and had voted for itself</source>
        <translation>%1 拒绝了 %2 的 RequestVote：它自己是任期 %3 的候选者，已投票给自己</translation>
    </message>
    <message>
        <source>%1 rejected the RequestVote from %2: it had already voted for %4 in term %3</source>
        <translation>%1 拒绝了 %2 的 RequestVote：它在任期 %3 已投票给 %4</translation>
    </message>
    <message>
        <source>%1 rejected the RequestVote from %2: the last entry of %2 has term %3, the last entry of %1 the newer term %4</source>
        <translation>%1 拒绝了 %2 的 RequestVote：%2 的最后一个条目属于任期 %3，%1 的最后一个条目属于更高的任期 %4</translation>
    </message>
    <message>
        <source>%1 rejected the RequestVote from %2: both logs end in term %3, but the log of %1 is longer (%4 entries, not %5)</source>
        <translation>%1 拒绝了 %2 的 RequestVote：两份日志都止于任期 %3，但 %1 的更长（%4 个条目，而不是 %5 个）</translation>
    </message>
    <message>
        <source>%1 voted for %2 in term %3: it had not voted for another server in this term</source>
        <translation>%1 在任期 %3 投票给 %2：它在该任期还没有投给别的服务器</translation>
    </message>
    <message>
        <source>%1, and the log of %2 is newer. Its last entry has term %3, the last entry of %4 has term %5</source>
        <translation>%1，而且 %2 的日志更新。它的最后一个条目属于任期 %3，%4 的最后一个条目属于任期 %5</translation>
    </message>
    <message>
        <source>%1, and both logs are empty</source>
        <translation>%1，而且两份日志都是空的</translation>
    </message>
    <message>
        <source>%1, and the log of %2 is at least as up to date. Both end in term %3, the log of %2 at entry %4, the log of %5 at entry %6</source>
        <translation>%1，而且 %2 的日志至少同样新。两者都止于任期 %3，%2 的在条目 %4，%5 的在条目 %6</translation>
    </message>
    <message>
        <source>%1 ignored the reply from %2: it is no longer a candidate in term %3</source>
        <translation>%1 忽略了 %2 的回复：它不再是任期 %3 的候选者</translation>
    </message>
    <message>
        <source>%1 did not get the vote of %2 in term %3</source>
        <translation>%1 在任期 %3 没有得到 %2 的选票</translation>
    </message>
    <message>
        <source>%1 voted for %2 in term %3</source>
        <translation>%1 在任期 %3 投票给 %2</translation>
    </message>
    <message>
        <source>%1 was a candidate in term %2 when the recording began</source>
        <translation>记录开始时 %1 是任期 %2 的候选者</translation>
    </message>
    <message>
        <source>An action let the election timer of %1 expire. So it started an election in term %2 and voted for itself</source>
        <translation>一个操作让 %1 的选举计时器到期。所以它在任期 %2 发起选举，并投票给自己</translation>
    </message>
    <message>
        <source>%1 got no majority in term %2 within %3, and its election timer expired again. So it started an election in term %4 and voted for itself</source>
        <translation>%1 在 %3 内没有得到任期 %2 的多数票，选举计时器再次到期。所以它在任期 %4 发起选举，并投票给自己</translation>
    </message>
    <message>
        <source>%1 received no heartbeat from its leader %2 for %3, and its election timer expired. So it started an election in term %4 and voted for itself</source>
        <translation>%1 有 %3 没有收到领导者 %2 的心跳，选举计时器到期。所以它在任期 %4 发起选举，并投票给自己</translation>
    </message>
    <message>
        <source>%1 received no heartbeat for %2, and its election timer expired. So it started an election in term %3 and voted for itself</source>
        <translation>%1 有 %2 没有收到心跳，选举计时器到期。所以它在任期 %3 发起选举，并投票给自己</translation>
    </message>
    <message>
        <source>%1 was paused</source>
        <translation>%1 被暂停了</translation>
    </message>
    <message>
        <source>%1 was the leader of term %2 when the recording began</source>
        <translation>记录开始时 %1 是任期 %2 的领导者</translation>
    </message>
    <message>
        <source>%3 knew no leader. So %1 waited and sent its command to the next server, %2</source>
        <translation>%3 不知道领导者。所以 %1 等待片刻，把命令发给下一台服务器 %2</translation>
    </message>
    <message>
        <source>%1 voted for %2 in term %3 although it had voted for %4 in the same term. This breaks the rule “One vote per term”</source>
        <translation>%1 在任期 %3 投票给 %2，尽管它在同一任期已投给 %4。这违反了规则“每任期一票”</translation>
    </message>
    <message>
        <source>%1 voted for %2 in term %3 although its own log is newer. It ends at entry %4 of term %5, the log of %2 at entry %6 of term %7. This breaks a rule</source>
        <translation>%1 在任期 %3 投票给 %2，尽管它自己的日志更新。它止于任期 %5 的条目 %4，%2 的止于任期 %7 的条目 %6。这违反了规则</translation>
    </message>
    <message>
        <source>some time</source>
        <translation>一段时间</translation>
    </message>
    <message>
        <source>%1 received the read %3 from %2. It needs no entry in the log: the leader answers it as soon as it is sure that it still leads and has applied what was committed by then</source>
        <translation>%1 收到了 %2 的读取 %3。它不需要日志条目：领导者一旦确认自己仍在领导，并已应用当时已提交的内容，就会回复</translation>
    </message>
    <message>
        <source>%1 was handing its leadership over, so it did not take the command %3 of %2</source>
        <translation>%1 正在转移领导权，因此没有接受 %2 的命令 %3</translation>
    </message>
    <message>
        <source>%1 hands its leadership over to %2, which has all its entries now</source>
        <translation>%1 把领导权转移给 %2，后者现在拥有它的全部条目</translation>
    </message>
    <message>
        <source>%1 ignored the request from %2: it leads term %3, and a majority has answered it within the minimum election timeout</source>
        <translation>%1 忽略了 %2 的请求：它领导任期 %3，且多数派在最短选举超时内回复过它</translation>
    </message>
    <message>
        <source>%1 ignored the request from %2: it had heard from the leader %3 within the minimum election timeout</source>
        <translation>%1 忽略了 %2 的请求：它在最短选举超时内收到过领导者 %3 的消息</translation>
    </message>
    <message>
        <source>%1 told %2 that it would not vote for it: term %3 is over</source>
        <translation>%1 告诉 %2 不会投票给它：任期 %3 已结束</translation>
    </message>
    <message>
        <source>%1 told %2 that it would not vote for it: it has voted in term %3</source>
        <translation>%1 告诉 %2 不会投票给它：它在任期 %3 已经投过票</translation>
    </message>
    <message>
        <source>%1 told %2 that it would not vote for it in term %3: its own log is newer</source>
        <translation>%1 告诉 %2 在任期 %3 不会投票给它：自己的日志更新</translation>
    </message>
    <message>
        <source>%1 told %2 that it would vote for it in term %3. Its own term and vote stayed as they were</source>
        <translation>%1 告诉 %2 在任期 %3 会投票给它。它自己的任期和选票保持不变</translation>
    </message>
    <message>
        <source>The election timer of %1 expired. It first asked the others whether it could win an election, and stayed in term %2</source>
        <translation>%1 的选举计时器到期。它先询问其他服务器自己能否赢得选举，并留在任期 %2</translation>
    </message>
    <message>
        <source>%2 told %1 to take over the leadership. So %1 started an election at once, in term %3</source>
        <translation>%2 让 %1 接管领导权。因此 %1 立即在任期 %3 发起选举</translation>
    </message>
    <message>
        <source>%1 ignored the TimeoutNow of %2: it is not of its term, or %1 leads already</source>
        <translation>%1 忽略了 %2 的 TimeoutNow：它不属于当前任期，或者 %1 已是领导者</translation>
    </message>
    <message>
        <source>An action let %1 hand its leadership over to %2, which has all its entries now</source>
        <translation>一个操作让 %1 把领导权转移给 %2，后者现在拥有它的全部条目</translation>
    </message>
    <message>
        <source>A majority had told %1 that it would vote for it. So it started an election in term %2 and voted for itself</source>
        <translation>多数派告诉 %1 会投票给它。因此它在任期 %2 发起选举，并投票给自己</translation>
    </message>
    <message>
        <source>%1 learned that %2 would vote for it in term %3</source>
        <translation>%1 得知 %2 在任期 %3 会投票给它</translation>
    </message>
    <message>
        <source>%1 learned that %2 would not vote for it</source>
        <translation>%1 得知 %2 不会投票给它</translation>
    </message>
    <message>
        <source>%1 rejected the snapshot of %2: it is of an older term</source>
        <translation>%1 拒绝了 %2 的快照：它来自更早的任期</translation>
    </message>
    <message>
        <source>%1 already had all entries up to %3, so it did not need the snapshot of %2</source>
        <translation>%1 已有直到 %3 的所有条目，因此不需要 %2 的快照</translation>
    </message>
    <message>
        <source>%1 received the last part of the snapshot of %2. It took the place of all entries up to %3, which are committed</source>
        <translation>%1 收到了 %2 的快照的最后一块。它取代了直到 %3 的所有条目，这些条目都已提交</translation>
    </message>
    <message>
        <source>%1 received a part of the snapshot of %2, and waits for the rest</source>
        <translation>%1 收到了 %2 的快照的一块，正在等待其余部分</translation>
    </message>
    <message>
        <source>%1 sent its snapshot to %2: the next entry for %2 is %3, and the log of %1 begins with entry %4. The snapshot has all up to entry %5</source>
        <translation>%1 把快照发给了 %2：%2 需要的下一个条目是 %3，而 %1 的日志从条目 %4 开始。快照包含直到条目 %5 的全部内容</translation>
    </message>
    <message>
        <source>%1 told %2 that it has all entries up to %3</source>
        <translation>%1 告诉 %2，它已有直到 %3 的所有条目</translation>
    </message>
    <message>
        <source>%1 told %2 that it has stored this part of the snapshot</source>
        <translation>%1 告诉 %2，它已存储快照的这一块</translation>
    </message>
    <message>
        <source>%1 told %2 that it can&apos;t use this part of the snapshot</source>
        <translation>%1 告诉 %2，它无法使用快照的这一块</translation>
    </message>
    <message>
        <source>%1 received the value of %3 from %2: %4</source>
        <translation>%1 从 %2 收到 %3 的值：%4</translation>
    </message>
    <message>
        <source>%1 answered without making sure that it still leads, because a rule is off. The value may be old</source>
        <translation>%1 没有确认自己仍是领导者就作了回复，因为有一条规则被关闭。这个值可能是旧的</translation>
    </message>
    <message>
        <source>%1 answered at once: its lease had not expired, so no other server could lead</source>
        <translation>%1 立即回复：它的租约尚未到期，所以不可能有别的服务器当选领导者</translation>
    </message>
    <message>
        <source>%1 answered as soon as a majority had answered a heartbeat that it sent after the get arrived</source>
        <translation>%1 在 get 到达后发出心跳，得到多数派确认后立即回复</translation>
    </message>
    <message>
        <source>%1 led term %2 and stepped down: the configuration that takes its vote was committed</source>
        <translation>%1 领导任期 %2 后退位：取消其投票权的配置已提交</translation>
    </message>
    <message>
        <source>The link from %1 to %2 became slower than the election timeout</source>
        <translation>从 %1 到 %2 的链路延迟超过了选举超时</translation>
    </message>
    <message>
        <source>%1 ignored the reply from %2, which is no member any more</source>
        <translation>%1 忽略了 %2 的回复：后者已不再是成员</translation>
    </message>
    <message>
        <source>%1 ignored the term of %2 and told it that it has lost its vote: the configuration without that vote is committed</source>
        <translation>%1 忽略了 %2 的任期，并告知它已失去投票权：取消其投票权的配置已提交</translation>
    </message>
    <message>
        <source>%1 learned from %2 that it has lost its vote</source>
        <translation>%1 从 %2 得知自己已失去投票权</translation>
    </message>
    <message>
        <source>%1 → %3: %2 was lost or not answered</source>
        <translation>%1 → %3：%2 丢失或没有得到回复</translation>
    </message>
    <message>
        <source>%1 committed entry %3 although it is on %4 servers only, not a majority: %2. This breaks a rule</source>
        <translation>%1 提交了条目 %3，尽管它只在 %4 台服务器上，不是多数：%2。这违反了一条规则</translation>
    </message>
    <message>
        <source>%1 committed entry %3, which is on a majority (%4 servers: %2), although it is not of the current term %5. This breaks a rule</source>
        <translation>%1 提交了条目 %3。它在多数派上（%4 台服务器：%2），但不属于当前任期 %5。这违反了一条规则</translation>
    </message>
    <message>
        <source>%1 committed entry %3: it is of the current term %5 and on a majority, %4 servers (%2)</source>
        <translation>%1 提交了条目 %3：它属于当前任期 %5，并且在多数派上，即 %4 台服务器（%2）</translation>
    </message>
    <message>
        <source>%1 has a read to answer, and asked %2 for its commit index. %1 answers once it has applied all entries up to there</source>
        <translation>%1 有一个读请求要回复，于是向 %2 询问提交索引。%1 应用完到该索引为止的所有条目后才回复</translation>
    </message>
    <message>
        <source>%1 is not the leader, so it forwarded %3 to %2, which it follows</source>
        <translation>%1 不是领导者，因此把 %3 转发给它跟随的 %2</translation>
    </message>
    <message>
        <source>%1 sent %3 to %2. Every etcd member takes requests, and a follower forwards them to its leader</source>
        <translation>%1 把 %3 发送给 %2。每个 etcd 成员都接受请求，跟随者会把请求转发给它的领导者</translation>
    </message>
    <message>
        <source>%1 made sure that it still leads, and sent its commit index %3 to %2</source>
        <translation>%1 确认自己仍是领导者，并把提交索引 %3 发送给 %2</translation>
    </message>
    <message>
        <source>%1 answered %2 after it had applied the entries that the request needs. The result is %3</source>
        <translation>%1 应用了该请求所需的条目后回复了 %2。结果是 %3</translation>
    </message>
    <message>
        <source>%1 answered %2 with an error: %3</source>
        <translation>%1 以错误回复了 %2：%3</translation>
    </message>
    <message>
        <source>%1 was stopped when it was not a member</source>
        <translation>%1 在不是成员时被停止</translation>
    </message>
    <message>
        <source>%1 crashed, and lost what it had not saved on its disk</source>
        <translation>%1 崩溃了，丢失了尚未落盘的内容</translation>
    </message>
    <message>
        <source>%1 got the vote of %2: %3, both majorities needed</source>
        <translation>%1 得到了 %2 的选票：%3，需要两个多数派</translation>
    </message>
    <message>
        <source>%1 got the vote of %2: %3, %4 needed</source>
        <translation>%1 得到了 %2 的选票：%3，需要 %4 张</translation>
    </message>
    <message>
        <source>%1 got the votes of %2. %3 is a majority, so it became leader of term %4</source>
        <translation>%1 得到了 %2 的选票。%3 是多数，所以它成为任期 %4 的领导者</translation>
    </message>
    <message>
        <source>%1 got the votes of %2. %3 is not a majority, but it became leader of term %4. This breaks a rule</source>
        <translation>%1 得到了 %2 的选票。%3 不是多数，但它成为了任期 %4 的领导者。这违反了一条规则</translation>
    </message>
    <message>
        <source>%1 began to save %2, which takes %3. Its disk blocks it: it sends no heartbeats and handles no messages meanwhile</source>
        <translation>%1 开始持久化%2，需要 %3。磁盘阻塞了它：其间它不发送心跳，也不处理消息</translation>
    </message>
    <message>
        <source>%1 began to save %2, which takes %3. A message that depends on a save is sent only after it</source>
        <translation>%1 开始持久化%2，需要 %3。依赖某次持久化的消息要在持久化之后才发送</translation>
    </message>
    <message>
        <source>%1 sent its %3 to %2 when its save had ended. It had held it back for up to %4</source>
        <translation>%1 在持久化结束后才把 %3 发给 %2。它最多扣留了 %4</translation>
    </message>
    <message>
        <source>%1 was damaged: %2. It may have forgotten a vote or an entry, so it has to be rebuilt</source>
        <translation>%1 已损坏：%2。它可能忘记了选票或条目，所以必须重建</translation>
    </message>
    <message>
        <source>%1 lost power, and with it what was only in its cache: %2</source>
        <translation>%1 断电，丢失了只在缓存中的内容：%2</translation>
    </message>
    <message>
        <source>%1 crashed. Its machine kept running, so its cache was not lost</source>
        <translation>%1 崩溃了。它的机器仍在运行，所以缓存没有丢失</translation>
    </message>
    <message>
        <source>%1 had asked %3 in vain, so it sent its command to %2 first</source>
        <translation>%1 问过 %3 而没有结果，所以先把命令发给了 %2</translation>
    </message>
    <message>
        <source>%1 was rejected by %2, whose nextIndex is %3 now</source>
        <translation>%1 被 %2 拒绝，后者的 nextIndex 现在是 %3</translation>
    </message>
    <message>
        <source>%1 → %3: %2 dropped, %3 was down when it was sent</source>
        <translation>%1 → %3：%2 被丢弃，发送时 %3 已宕机</translation>
    </message>
    <message>
        <source>%1 ignored the request from %2: a leader may still rely on it not to vote</source>
        <translation>%1 忽略了 %2 的请求：可能仍有领导者依赖它不投票</translation>
    </message>
    <message>
        <source>%2, the leader of term %3, appended %1 as entry %4</source>
        <translation>任期 %3 的领导者 %2 把%1追加为条目 %4</translation>
    </message>
    <message>
        <source>%1. %2 was down by then, but its confirmation still counts</source>
        <translation>%1。%2 那时已宕机，但它的确认仍然有效</translation>
    </message>
    <message>
        <source>%1. It had this vote already, and counts it once</source>
        <translation>%1。它已有这张选票，只计一次</translation>
    </message>
    <message>
        <source>%1 led term %2 and stepped down: it had received no answers from a majority for the longest election timeout</source>
        <translation>%1 曾领导任期 %2 并退位：在最长选举超时的时间内，它没有收到多数派的回复</translation>
    </message>
    <message>
        <source>%1 was cut off from the majority</source>
        <translation>%1 与多数派断开</translation>
    </message>
    <message>
        <source>%1, the leader of term %2, stepped down</source>
        <translation>任期 %2 的领导者 %1 退位</translation>
    </message>
    <message>
        <source>%1 waited %2 in all for this reply</source>
        <translation>%1 为这个回复总共等待了 %2</translation>
    </message>
    <message>
        <source>%1 further tries failed within %2</source>
        <translation>另有 %1 次尝试在 %2 内失败</translation>
    </message>
    <message>
        <source>%2 could not name another leader. So %1 paused for %3, and tried %4</source>
        <translation>%2 无法指出另一个领导者。于是 %1 暂停了 %3，然后尝试 %4</translation>
    </message>
    <message>
        <source>%1 got no reply from %2 for %3, and its timeout expired. So it tried %4</source>
        <translation>%1 在 %3 内没有收到 %2 的回复，超时到期。于是它尝试 %4</translation>
    </message>
    <message>
        <source>The link between %2 and %1 stopped working</source>
        <translation>%2 与 %1 之间的链路不再可用</translation>
    </message>
    <message>
        <source>%1 still acted as leader, but had lost its majority</source>
        <translation>%1 仍以领导者身份工作，但已失去多数派</translation>
    </message>
    <message>
        <source>%1 could not reach a majority: too few voters were running</source>
        <translation>%1 无法联系到多数派：运行中的投票者太少</translation>
    </message>
    <message>
        <source>%1. %2 was down for %3 of that time</source>
        <translation>%1。其间 %2 宕机了 %3</translation>
    </message>
    <message>
        <source>%1. %2 was paused for %3 of that time</source>
        <translation>%1。其间 %2 被暂停了 %3</translation>
    </message>
    <message>
        <source>%1. %2 was cut off from the leader for %3 of that time</source>
        <translation>%1。其间 %2 与领导者断开了 %3</translation>
    </message>
    <message>
        <source>%1. %2 was catching up on earlier entries for %3 of that time</source>
        <translation>%1。其间 %2 追赶较早的条目用了 %3</translation>
    </message>
    <message>
        <source>%1. %2 was saving for %3 of that time</source>
        <translation>%1。其间 %2 持久化用了 %3</translation>
    </message>
    <message>
        <source>As leader, %1 held the entry for %2 before its commit</source>
        <translation>%1 作为领导者持有该条目 %2 后才提交</translation>
    </message>
    <message>
        <source>%1. The last copy that it needed was its own</source>
        <translation>%1。它所需的最后一个副本是自己的</translation>
    </message>
    <message>
        <source>%1. The last copy that it needed came from %2</source>
        <translation>%1。它所需的最后一个副本来自 %2</translation>
    </message>
    <message>
        <source>The last try of %1 took %2, with any redirects</source>
        <translation>%1 的最后一次尝试（含重定向）用了 %2</translation>
    </message>
</context>
<context>
    <name>WhyNot</name>
    <message>
        <source>All messages between %1 and %2 are lost</source>
        <translation>%1 与 %2 之间的消息全部丢失</translation>
    </message>
    <message>
        <source>All messages from %1 to %2 are lost</source>
        <translation>从 %1 到 %2 的消息全部丢失</translation>
    </message>
    <message>
        <source>Messages are held until you deliver them</source>
        <translation>消息被扣留，直到你送达</translation>
    </message>
    <message>
        <source>%1 is down</source>
        <translation>%1 已宕机</translation>
    </message>
    <message>
        <source>%1 is paused</source>
        <translation>%1 已暂停</translation>
    </message>
    <message>
        <source>The link between %1 and %2 is cut</source>
        <translation>%1 与 %2 之间的链路已断开</translation>
    </message>
    <message>
        <source>%1 would reject a RequestVote from %2: the last entry of %1 has the newer term %3, the last entry of %2 has term %4</source>
        <translation>%1 会拒绝 %2 的 RequestVote：%1 的最后一个条目属于更高的任期 %3，%2 的最后一个条目属于任期 %4</translation>
    </message>
    <message>
        <source>%1 would reject a RequestVote from %2: both logs end in term %3, but the log of %1 is longer (%4 entries, not %5)</source>
        <translation>%1 会拒绝 %2 的 RequestVote：两份日志都止于任期 %3，但 %1 的更长（%4 个条目，而不是 %5 个）</translation>
    </message>
    <message>
        <source>%1 has no entry %2</source>
        <translation>%1 没有条目 %2</translation>
    </message>
    <message>
        <source>Another entry is committed at index %1: the one of term %3 on %2. So this entry will be deleted</source>
        <translation>索引 %1 处已提交了另一个条目：%2 上任期 %3 的条目。所以这个条目将被删除</translation>
    </message>
    <message>
        <source>There is no leader that could commit it</source>
        <translation>没有可以提交它的领导者</translation>
    </message>
    <message>
        <source>%1, the leader of term %2, does not have this entry and will replace it with its own</source>
        <translation>任期 %2 的领导者 %1 没有这个条目，会用自己的条目替换它</translation>
    </message>
    <message>
        <source>It is of term %1, but %2 leads term %3. It is committed together with the first committed entry of term %3</source>
        <translation>它属于任期 %1，而 %2 领导任期 %3。它与任期 %3 的第一个已提交条目一起提交</translation>
    </message>
    <message>
        <source>%1 is a non-voting server, so it cannot become leader</source>
        <translation>%1 是无投票权的服务器，所以不能成为领导者</translation>
    </message>
    <message>
        <source>%1 receives heartbeats from %2, the leader of term %3. Each one restarts its election timer</source>
        <translation>%1 收到任期 %3 的领导者 %2 的心跳。每次心跳都会重置它的选举计时器</translation>
    </message>
    <message>
        <source>The election timer of %1 has not expired yet</source>
        <translation>%1 的选举计时器尚未到期</translation>
    </message>
    <message>
        <source>%1 has sent %3 to %2 and has received no reply yet</source>
        <translation>%1 已把%3发给 %2，还没有收到回复</translation>
    </message>
    <message>
        <source>There is no leader that could accept its command</source>
        <translation>没有可以接受其命令的领导者</translation>
    </message>
    <message>
        <source>%1 is not the leader; %2 is</source>
        <translation>%1 不是领导者；%2 才是</translation>
    </message>
    <message>
        <source>The leader %1 replies when it has committed an entry of its own term and a majority has answered its heartbeat</source>
        <translation>领导者 %1 在提交了自己任期的条目、且多数派回复了它的心跳后才回复</translation>
    </message>
    <message>
        <source>The members are changing. So the entry needs a majority of the old voters and one of the new voters</source>
        <translation>成员正在变更。因此该条目既需要旧投票者的多数，也需要新投票者的多数</translation>
    </message>
    <message>
        <source>both majorities</source>
        <translation>两个多数派</translation>
    </message>
    <message>
        <source>Entry %1 is on %2 servers; it needs %3</source>
        <translation>条目 %1 在 %2 台服务器上；需要 %3</translation>
    </message>
    <message>
        <source>Entry %1 is on a majority (%2 servers)</source>
        <translation>条目 %1 在多数派上（%2 台服务器）</translation>
    </message>
    <message>
        <source>%1 has not received a confirmation of this entry from %2. A leader counts only confirmed copies</source>
        <translation>%1 还没有收到 %2 对该条目的确认。领导者只计入已确认的副本</translation>
    </message>
    <message>
        <source>%1 still acts as leader of term %2, but %3 leads the newer term %4</source>
        <translation>%1 仍以任期 %2 的领导者自居，但 %3 是较新的任期 %4 的领导者</translation>
    </message>
    <message>
        <source>%1 is asking whether it could win: %2 servers would vote for it; it needs %3</source>
        <translation>%1 正在询问自己能否获胜：%2 台服务器会投票给它；需要 %3</translation>
    </message>
    <message>
        <source>%1 is a candidate in term %2 and has %3 votes; it needs %4</source>
        <translation>%1 是任期 %2 的候选者，有 %3 张选票；需要 %4</translation>
    </message>
    <message>
        <source>The leader %1 replies when the entry is applied, after a majority has stored it</source>
        <translation>多数派存储条目之后，领导者 %1 应用它，然后回复</translation>
    </message>
    <message>
        <source>%1 is damaged: %2</source>
        <translation>%1 已损坏：%2</translation>
    </message>
    <message>
        <source>%1 handles nothing until it has saved %2</source>
        <translation>%1 在持久化完%2 之前不处理任何事</translation>
    </message>
    <message>
        <source>%1 is saving %2, which counts only after the save</source>
        <translation>%1 正在持久化%2，持久化之后才算数</translation>
    </message>
    <message>
        <source>%1 sends one command at a time, and keeps %2 more until it has the reply</source>
        <translation>%1 一次只发送一条命令，另外 %2 条要等它收到回复后再发送</translation>
    </message>
    <message>
        <source>Neither the command nor a reply is on its way, so %1 waits for its timer</source>
        <translation>命令和回复都不在途中，所以 %1 在等待自己的计时器</translation>
    </message>
    <message>
        <source>%1 to %2</source>
        <translation>%1 到 %2</translation>
    </message>
    <message>
        <source>Each save of %1 takes %2, and an election timer expires after %3</source>
        <translation>%1 每次持久化需要 %2，而选举计时器在 %3 后到期</translation>
    </message>
    <message>
        <source>The link from %1 to %2 is cut</source>
        <translation>从 %1 到 %2 的链路已断开</translation>
    </message>
    <message>
        <source>The members are changing. Old voters that are running: %1 of %2; their majority needs %3</source>
        <translation>成员正在变更。%2 个旧投票者中有 %1 个在运行，其多数派需要 %3 个</translation>
    </message>
    <message>
        <source>The members are changing. New voters that are running: %1 of %2; their majority needs %3</source>
        <translation>成员正在变更。%2 个新投票者中有 %1 个在运行，其多数派需要 %3 个</translation>
    </message>
    <message>
        <source>Voters that are running: %1 of %2; a majority needs %3</source>
        <translation>%2 个投票者中有 %1 个在运行，多数派需要 %3 个</translation>
    </message>
</context>
<context>
    <name>Wording</name>
    <message>
        <source>%1 and %2</source>
        <translation>%1 和 %2</translation>
    </message>
    <message>
        <source>, </source>
        <translation>，</translation>
    </message>
    <message>
        <source>The log of %1 is empty.</source>
        <translation>%1 的日志是空的。</translation>
    </message>
    <message>
        <source>The log of %1 ends at index %2, in term %3.</source>
        <translation>%1 的日志结束于索引 %2，任期 %3。</translation>
    </message>
    <message>
        <source>It gets no vote from %1: a log that ends in a later term is more up to date, whatever its length.</source>
        <translation>它得不到 %1 的选票：以更晚任期结尾的日志更新，与长度无关。</translation>
    </message>
    <message>
        <source>It gets no vote from %1: if the last terms are equal, the longer log is more up to date.</source>
        <translation>它得不到 %1 的选票：最后的任期相同时，更长的日志更新。</translation>
    </message>
    <message>
        <source>One is missing.</source>
        <translation>还少一个。</translation>
    </message>
    <message>
        <source>Not %1.</source>
        <translation>%1 不对。</translation>
    </message>
    <message>
        <source>Not %1, and one is missing.</source>
        <translation>%1 不对，而且还少一个。</translation>
    </message>
    <message>
        <source>Watch %1 try</source>
        <translation>观看 %1 尝试</translation>
    </message>
    <message>
        <source>Your answer lacks %1 others.</source>
        <translation>你的答案还少 %1 个。</translation>
    </message>
    <message>
        <source>Not %1, and your answer lacks %2 others.</source>
        <translation>%1 不对，而且还少 %2 个。</translation>
    </message>
    <message>
        <source>The number in an entry is its term.</source>
        <translation>条目中的数字是它的任期。</translation>
    </message>
    <message>
        <source>%1 can get %2 of %3 votes, including its own, and needs %4 (§5.4.1).</source>
        <translation>包括自己的一票，%1 能得到 %3 票中的 %2 票，而它需要 %4 票（§5.4.1）。</translation>
    </message>
</context>
<context>
    <name>Words</name>
    <message>
        <source>%1 is stored as text and changes no value. Write: %2</source>
        <translation>%1 只作为文本存储，不改变任何值。请写成：%2</translation>
    </message>
    <message>
        <source>%1 is stored as text and reads no value. Write: %2</source>
        <translation>%1 只作为文本存储，不读取任何值。请写成：%2</translation>
    </message>
    <message>
        <source>1 entry</source>
        <translation>1 个条目</translation>
    </message>
    <message>
        <source>%1 entries</source>
        <translation>%1 个条目</translation>
    </message>
    <message>
        <source>AppendEntriesReply: stored up to %1</source>
        <translation>AppendEntriesReply：已存到 %1</translation>
    </message>
    <message>
        <source>AppendEntriesReply: rejected, entry %1 is missing</source>
        <translation>AppendEntriesReply：拒绝，缺少条目 %1</translation>
    </message>
    <message>
        <source>AppendEntriesReply: rejected, entries from %1 on have term %2</source>
        <translation>AppendEntriesReply：拒绝，从 %1 起的条目属于任期 %2</translation>
    </message>
    <message>
        <source>reply: done</source>
        <translation>回复：完成</translation>
    </message>
    <message>
        <source>reply: failed</source>
        <translation>回复：失败</translation>
    </message>
    <message>
        <source>reply: result unknown</source>
        <translation>回复：结果未知</translation>
    </message>
    <message>
        <source>reply: redirected to %1</source>
        <translation>回复：重定向到 %1</translation>
    </message>
    <message>
        <source>reply: no leader known</source>
        <translation>回复：不知道领导者</translation>
    </message>
    <message>
        <source>RequestVote</source>
        <translation>RequestVote</translation>
    </message>
    <message>
        <source>RequestVoteReply</source>
        <translation>RequestVoteReply</translation>
    </message>
    <message>
        <source>heartbeat</source>
        <translation>心跳</translation>
    </message>
    <message>
        <source>reply</source>
        <translation>回复</translation>
    </message>
    <message>
        <source>command %1</source>
        <translation>命令 %1</translation>
    </message>
    <message>
        <source>RequestVote, term %1</source>
        <translation>RequestVote，任期 %1</translation>
    </message>
    <message>
        <source>RequestVoteReply: vote granted</source>
        <translation>RequestVoteReply：同意投票</translation>
    </message>
    <message>
        <source>RequestVoteReply: vote rejected</source>
        <translation>RequestVoteReply：拒绝投票</translation>
    </message>
    <message>
        <source>AppendEntries (%1)</source>
        <translation>AppendEntries（%1）</translation>
    </message>
    <message>
        <source>entry %1</source>
        <translation>条目 %1</translation>
    </message>
    <message>
        <source>entries %1 to %2</source>
        <translation>条目 %1 到 %2</translation>
    </message>
    <message>
        <source>Safety:</source>
        <translation>安全性：</translation>
    </message>
    <message>
        <source>starts another election, in term %1</source>
        <translation>再次发起选举，任期 %1</translation>
    </message>
    <message>
        <source>starts an election in term %1</source>
        <translation>发起选举，任期 %1</translation>
    </message>
    <message>
        <source>sends %1 to %2</source>
        <translation>把%1发给 %2</translation>
    </message>
    <message>
        <source>steps down, votes for %1 in term %2</source>
        <translation>退位，在任期 %2 投票给 %1</translation>
    </message>
    <message>
        <source>votes for %1 in term %2</source>
        <translation>在任期 %2 投票给 %1</translation>
    </message>
    <message>
        <source>steps down, rejects %1: its log is out of date</source>
        <translation>退位，拒绝 %1：其日志已过时</translation>
    </message>
    <message>
        <source>rejects %1: its log is out of date</source>
        <translation>拒绝 %1：其日志已过时</translation>
    </message>
    <message>
        <source>rejects %1: term %2 is old, now %3</source>
        <translation>拒绝 %1：任期 %2 已过期，现在是 %3</translation>
    </message>
    <message>
        <source>rejects %1: voted for itself in term %2</source>
        <translation>拒绝 %1：任期 %2 已投给自己</translation>
    </message>
    <message>
        <source>rejects %1: voted for another server in term %2</source>
        <translation>拒绝 %1：任期 %2 已投给另一台服务器</translation>
    </message>
    <message>
        <source>rejects %1: voted for %2 in term %3</source>
        <translation>拒绝 %1：任期 %3 已投给 %2</translation>
    </message>
    <message>
        <source>gets no vote from %1</source>
        <translation>没有得到 %1 的选票</translation>
    </message>
    <message>
        <source>ignores AppendEntries from %1: it contradicts the log of term %2</source>
        <translation>忽略来自 %1 的 AppendEntries：它与任期 %2 的日志矛盾</translation>
    </message>
    <message>
        <source>steps down, follows %1 in term %2</source>
        <translation>退位，在任期 %2 跟随 %1</translation>
    </message>
    <message>
        <source>follows %1 in term %2</source>
        <translation>在任期 %2 跟随 %1</translation>
    </message>
    <message>
        <source>%1; %2</source>
        <translation>%1；%2</translation>
    </message>
    <message>
        <source>stores %1 from %2</source>
        <translation>存下了来自 %2 的%1</translation>
    </message>
    <message>
        <source>replaces conflicting entries with %1 from %2</source>
        <translation>用来自 %2 的%1替换冲突的条目</translation>
    </message>
    <message>
        <source>rejects the heartbeat from %1: %2</source>
        <translation>拒绝 %1 的心跳：%2</translation>
    </message>
    <message>
        <source>rejects AppendEntries from %1: %2</source>
        <translation>拒绝来自 %1 的 AppendEntries：%2</translation>
    </message>
    <message>
        <source>learns from %1 that %2 is committed</source>
        <translation>从 %1 得知%2已提交</translation>
    </message>
    <message>
        <source>learns from %1 that %2 are committed</source>
        <translation>从 %1 得知%2已提交</translation>
    </message>
    <message>
        <source>receives a heartbeat from %1</source>
        <translation>收到 %1 的心跳</translation>
    </message>
    <message>
        <source>already has %1 from %2</source>
        <translation>已经有来自 %2 的%1</translation>
    </message>
    <message>
        <source>entry %1 is missing</source>
        <translation>缺少条目 %1</translation>
    </message>
    <message>
        <source>entry %1 has term %2, not %3</source>
        <translation>条目 %1 属于任期 %2，而不是 %3</translation>
    </message>
    <message>
        <source>entry %1 does not have term %2</source>
        <translation>条目 %1 不属于任期 %2</translation>
    </message>
    <message>
        <source>sets nextIndex of %2 back to %1: its log is shorter</source>
        <translation>把 %2 的 nextIndex 退到 %1：它的日志较短</translation>
    </message>
    <message>
        <source>sets nextIndex of %2 back to %1: its log is different</source>
        <translation>把 %2 的 nextIndex 退到 %1：它的日志不同</translation>
    </message>
    <message>
        <source>learns that %1 has stored all entries up to %2</source>
        <translation>得知 %1 已存储到 %2 为止的所有条目</translation>
    </message>
    <message>
        <source>receives a reply from %1: it has all entries up to %2</source>
        <translation>收到 %1 的回复：它有到 %2 为止的所有条目</translation>
    </message>
    <message>
        <source>steps down: %1 is in term %2</source>
        <translation>退位：%1 处于任期 %2</translation>
    </message>
    <message>
        <source>ends its election: %1 is in term %2</source>
        <translation>结束选举：%1 处于任期 %2</translation>
    </message>
    <message>
        <source>enters term %2: %1 is in term %2</source>
        <translation>进入任期 %2：%1 处于任期 %2</translation>
    </message>
    <message>
        <source>already has the command %2 from %1</source>
        <translation>已经有来自 %1 的命令 %2</translation>
    </message>
    <message>
        <source>is not the leader, redirects %1 to %2</source>
        <translation>不是领导者，把 %1 重定向到 %2</translation>
    </message>
    <message>
        <source>is not the leader and knows no leader, so %1 must try again</source>
        <translation>不是领导者，也不知道谁是，所以 %1 必须重试</translation>
    </message>
    <message>
        <source>learns that %1 knows no leader</source>
        <translation>得知 %1 不知道领导者</translation>
    </message>
    <message>
        <source>is redirected by %1 to %2</source>
        <translation>被 %1 重定向到 %2</translation>
    </message>
    <message>
        <source>a no-op</source>
        <translation>no-op</translation>
    </message>
    <message>
        <source>appends %1 as entry %2</source>
        <translation>把 %1 作为条目 %2 追加</translation>
    </message>
    <message>
        <source>commits entry %1, stored on %2</source>
        <translation>提交条目 %1，它已存于 %2</translation>
    </message>
    <message>
        <source>commits entries %1 to %2; entry %2 is on %3</source>
        <translation>提交条目 %1 到 %2；条目 %2 已存于 %3</translation>
    </message>
    <message>
        <source>applies entry %1</source>
        <translation>应用条目 %1</translation>
    </message>
    <message>
        <source>applies entry %1: %2</source>
        <translation>应用条目 %1：%2</translation>
    </message>
    <message>
        <source>saves its term, vote and log up to entry %1</source>
        <translation>持久化任期、选票和到条目 %1 为止的日志</translation>
    </message>
    <message>
        <source>crashes</source>
        <translation>崩溃</translation>
    </message>
    <message>
        <source>restarts with the state on its disk: term %1, log up to entry %2</source>
        <translation>以磁盘上的状态重启：任期 %1，日志到条目 %2</translation>
    </message>
    <message>
        <source>is paused</source>
        <translation>被暂停</translation>
    </message>
    <message>
        <source>is resumed</source>
        <translation>被恢复</translation>
    </message>
    <message>
        <source>→ %2: %1 dropped, random loss</source>
        <translation>→ %2：%1被丢弃，随机丢失</translation>
    </message>
    <message>
        <source>→ %2: %1 dropped, the link is cut</source>
        <translation>→ %2：%1被丢弃，链路已断开</translation>
    </message>
    <message>
        <source>→ %2: %1 dropped, %2 is down</source>
        <translation>→ %2：%1被丢弃，%2 已宕机</translation>
    </message>
    <message>
        <source>→ %2: %1 dropped by you</source>
        <translation>→ %2：%1被你丢弃</translation>
    </message>
    <message>
        <source>→ %2: %1 duplicated by the network</source>
        <translation>→ %2：%1被网络复制</translation>
    </message>
    <message>
        <source>writes entry %1 to leader_logs.db</source>
        <translation>把条目 %1 写入 leader_logs.db</translation>
    </message>
    <message>
        <source>learns that %1 is committed</source>
        <translation>得知 %1 已提交</translation>
    </message>
    <message>
        <source>learns that %1 is committed at index %2</source>
        <translation>得知 %1 已提交于索引 %2</translation>
    </message>
    <message>
        <source>learns that %1 failed</source>
        <translation>得知 %1 失败</translation>
    </message>
    <message>
        <source>does not know the result of %1</source>
        <translation>不知道 %1 的结果</translation>
    </message>
    <message>
        <source>steps down</source>
        <translation>退位</translation>
    </message>
    <message>
        <source>gets the reply to %1: %2</source>
        <translation>得到 %1 的回复：%2</translation>
    </message>
    <message>
        <source>AppendEntriesReply</source>
        <translation>AppendEntriesReply</translation>
    </message>
    <message>
        <source>pre-vote request</source>
        <translation>预投票请求</translation>
    </message>
    <message>
        <source>pre-vote reply</source>
        <translation>预投票回复</translation>
    </message>
    <message>
        <source>TimeoutNow</source>
        <translation>TimeoutNow</translation>
    </message>
    <message>
        <source>asks about an election in term %1</source>
        <translation>询问任期 %1 的选举</translation>
    </message>
    <message>
        <source>TimeoutNow: take over the leadership</source>
        <translation>TimeoutNow：接管领导权</translation>
    </message>
    <message>
        <source>would vote for it</source>
        <translation>会投票给它</translation>
    </message>
    <message>
        <source>would not vote for it</source>
        <translation>不会投票给它</translation>
    </message>
    <message>
        <source>asks whether it could win an election in term %1</source>
        <translation>询问自己能否赢得任期 %1 的选举</translation>
    </message>
    <message>
        <source>would vote for %1 in term %2</source>
        <translation>在任期 %2 会投票给 %1</translation>
    </message>
    <message>
        <source>would not vote for %1 in term %2</source>
        <translation>在任期 %2 不会投票给 %1</translation>
    </message>
    <message>
        <source>ignores %1: a majority has answered its heartbeats</source>
        <translation>忽略 %1：多数派已回复它的心跳</translation>
    </message>
    <message>
        <source>would get no vote from %1</source>
        <translation>不会得到 %1 的选票</translation>
    </message>
    <message>
        <source>is handing its leadership over, so %1 must try again</source>
        <translation>正在转移领导权，因此 %1 必须重试</translation>
    </message>
    <message>
        <source>InstallSnapshot</source>
        <translation>InstallSnapshot</translation>
    </message>
    <message>
        <source>InstallSnapshotReply</source>
        <translation>InstallSnapshotReply</translation>
    </message>
    <message>
        <source>InstallSnapshot: entries up to %1</source>
        <translation>InstallSnapshot：直到 %1 的条目</translation>
    </message>
    <message>
        <source>InstallSnapshotReply: has all entries up to %1</source>
        <translation>InstallSnapshotReply：已有直到 %1 的所有条目</translation>
    </message>
    <message>
        <source>InstallSnapshotReply: stored</source>
        <translation>InstallSnapshotReply：已存储</translation>
    </message>
    <message>
        <source>InstallSnapshotReply: rejected</source>
        <translation>InstallSnapshotReply：已拒绝</translation>
    </message>
    <message>
        <source>installs the snapshot of %1 up to entry %2</source>
        <translation>安装 %1 直到条目 %2 的快照</translation>
    </message>
    <message>
        <source>already has all entries of the snapshot of %1</source>
        <translation>已有 %1 的快照中的所有条目</translation>
    </message>
    <message>
        <source>receives a part of the snapshot of %1</source>
        <translation>收到 %1 的快照的一块</translation>
    </message>
    <message>
        <source>learns that %1 has all entries up to %2</source>
        <translation>得知 %1 已有直到 %2 的所有条目</translation>
    </message>
    <message>
        <source>learns that %1 has stored a part of its snapshot</source>
        <translation>得知 %1 已存储其快照的一块</translation>
    </message>
    <message>
        <source>begins again to send its snapshot to %1</source>
        <translation>重新开始向 %1 发送快照</translation>
    </message>
    <message>
        <source>takes a snapshot up to entry %1; its log begins with entry %2</source>
        <translation>生成直到条目 %1 的快照；其日志从条目 %2 开始</translation>
    </message>
    <message>
        <source>reply: the result is %1</source>
        <translation>回复：结果是 %1</translation>
    </message>
    <message>
        <source>is to take over from %1</source>
        <translation>将接替 %1</translation>
    </message>
    <message>
        <source>%1 and %2</source>
        <translation>%1 和 %2</translation>
    </message>
    <message>
        <source>%1; learners: %2</source>
        <translation>%1；学习者：%2</translation>
    </message>
    <message>
        <source>steps down: it is not a voter any more</source>
        <translation>退位：它不再有投票权</translation>
    </message>
    <message>
        <source>appends new members as entry %1: %2</source>
        <translation>把新成员追加为条目 %1：%2</translation>
    </message>
    <message>
        <source>ignores the term of %1, which has lost its vote</source>
        <translation>忽略 %1 的任期：它已失去投票权</translation>
    </message>
    <message>
        <source>learns from %1 that it has lost its vote, and starts no more elections</source>
        <translation>从 %1 得知自己已失去投票权，不再发起选举</translation>
    </message>
    <message>
        <source>a change of members</source>
        <translation>成员变更</translation>
    </message>
    <message>
        <source>an empty command</source>
        <translation>空命令</translation>
    </message>
    <message>
        <source>%1, %2</source>
        <translation>%1、%2</translation>
    </message>
    <message>
        <source>%1.</source>
        <translation>%1。</translation>
    </message>
    <message>
        <source>ReadIndex reply</source>
        <translation>ReadIndex 回复</translation>
    </message>
    <message>
        <source>ReadIndex</source>
        <translation>ReadIndex</translation>
    </message>
    <message>
        <source>%1: %2</source>
        <translation>%1：%2</translation>
    </message>
    <message>
        <source>%1 of %2 old</source>
        <translation>旧的 %1 / %2</translation>
    </message>
    <message>
        <source>%1 of %2 new</source>
        <translation>新的 %1 / %2</translation>
    </message>
    <message>
        <source>%1 of %2</source>
        <translation>%1 / %2</translation>
    </message>
    <message>
        <source>Action:</source>
        <translation>操作：</translation>
    </message>
    <message>
        <source>would get the vote of %1: %2</source>
        <translation>会得到 %1 的选票：%2</translation>
    </message>
    <message>
        <source>gets the vote of %1: %2</source>
        <translation>得到 %1 的选票：%2</translation>
    </message>
    <message>
        <source>becomes leader of term %1 with %2 votes</source>
        <translation>以 %2 张选票成为任期 %1 的领导者</translation>
    </message>
    <message>
        <source>starts, and is not a member yet</source>
        <translation>启动，还不是成员</translation>
    </message>
    <message>
        <source>→ %2: %1 dropped, the connection is closed</source>
        <translation>→ %2：%1 被丢弃，连接已关闭</translation>
    </message>
    <message>
        <source>→ %2: %1 is not answered</source>
        <translation>→ %2：%1 没有得到回复</translation>
    </message>
    <message>
        <source>asks %1 for its commit index, to answer a read</source>
        <translation>向 %1 询问提交索引，以回复读请求</translation>
    </message>
    <message>
        <source>forwards %1 to %2</source>
        <translation>把 %1 转发给 %2</translation>
    </message>
    <message>
        <source>learns from %1 that the read needs all entries up to %2</source>
        <translation>从 %1 得知该读请求需要到 %2 为止的所有条目</translation>
    </message>
    <message>
        <source>answers AppendEntries from %1, but stores no entry</source>
        <translation>回复了 %1 的 AppendEntries，但没有存储条目</translation>
    </message>
    <message>
        <source>learns that %1 failed: %2</source>
        <translation>得知 %1 失败：%2</translation>
    </message>
    <message>
        <source>does not know the result of %1: %2</source>
        <translation>不知道 %1 的结果：%2</translation>
    </message>
    <message>
        <source>is new, and has not started yet</source>
        <translation>是新服务器，尚未启动</translation>
    </message>
    <message>
        <source>starts without data</source>
        <translation>在没有数据的情况下启动</translation>
    </message>
    <message>
        <source>is down</source>
        <translation>已宕机</translation>
    </message>
    <message>
        <source>reports term %1 and commitIndex %2 in its status</source>
        <translation>在状态中报告任期 %1 和 commitIndex %2</translation>
    </message>
    <message>
        <source>becomes leader of term %1</source>
        <translation>成为任期 %1 的领导者</translation>
    </message>
    <message>
        <source>appends %1 from %2</source>
        <translation>追加来自 %2 的 %1</translation>
    </message>
    <message>
        <source>term %1</source>
        <translation>任期 %1</translation>
    </message>
    <message>
        <source>its vote</source>
        <translation>它的投票</translation>
    </message>
    <message>
        <source>its snapshot</source>
        <translation>它的快照</translation>
    </message>
    <message>
        <source>its state</source>
        <translation>它的状态</translation>
    </message>
    <message>
        <source>its file is gone</source>
        <translation>它的文件已丢失</translation>
    </message>
    <message>
        <source>entry %1 of its file is unreadable</source>
        <translation>它的文件中条目 %1 无法读取</translation>
    </message>
    <message>
        <source>its file lacks its last entry</source>
        <translation>它的文件缺少最后一个条目</translation>
    </message>
    <message>
        <source>its file lacks its last %1 entries</source>
        <translation>它的文件缺少最后 %1 个条目</translation>
    </message>
    <message>
        <source>begins to save %1, and handles nothing meanwhile</source>
        <translation>开始持久化 %1，期间不处理任何事件</translation>
    </message>
    <message>
        <source>begins to save %1</source>
        <translation>开始持久化 %1</translation>
    </message>
    <message>
        <source>has saved %1 to the cache</source>
        <translation>已把 %1 写入缓存</translation>
    </message>
    <message>
        <source>has saved %1</source>
        <translation>已持久化 %1</translation>
    </message>
    <message>
        <source>flushes %1 to the disk</source>
        <translation>把 %1 刷盘</translation>
    </message>
    <message>
        <source>holds a message back until its state is saved</source>
        <translation>暂不发送一条消息，直到状态持久化完毕</translation>
    </message>
    <message>
        <source>its vote for %1</source>
        <translation>它投给 %1 的票</translation>
    </message>
    <message>
        <source>loses power; its disk has its term, vote and log</source>
        <translation>断电；任期、投票和日志都已落盘</translation>
    </message>
    <message>
        <source>loses power, and with it %1</source>
        <translation>断电，并丢失了 %1</translation>
    </message>
    <message>
        <source>is damaged: %1</source>
        <translation>已损坏：%1</translation>
    </message>
    <message>
        <source>does not restart: %1</source>
        <translation>没有重启：%1</translation>
    </message>
    <message>
        <source>AppendEntriesReply: rejected</source>
        <translation>AppendEntriesReply：拒绝</translation>
    </message>
    <message>
        <source>ignores %1: it has just heard a leader, or restarted</source>
        <translation>忽略 %1：它刚收到领导者的消息，或刚重启</translation>
    </message>
    <message>
        <source>steps down: it has received no answers from a majority in time</source>
        <translation>退位：它没有及时收到多数派的回复</translation>
    </message>
    <message>
        <source>gives up the change of members: it has received no answer in time from %1, which stays a learner</source>
        <translation>放弃成员变更：它没有及时收到 %1 的回复，后者仍是学习者</translation>
    </message>
</context>
<context>
    <name>flotilla</name>
    <message>
        <source>&amp;New cluster…</source>
        <translation>新建集群(&amp;N)…</translation>
    </message>
    <message>
        <source>&amp;Open…</source>
        <translation>打开(&amp;O)…</translation>
    </message>
    <message>
        <source>&amp;Save run…</source>
        <translation>保存运行(&amp;S)…</translation>
    </message>
    <message>
        <source>Save the picture of the cluster as PNG, SVG or PDF</source>
        <translation>把集群的图片保存为 PNG、SVG 或 PDF</translation>
    </message>
    <message>
        <source>&amp;Preferences…</source>
        <translation>首选项(&amp;P)…</translation>
    </message>
    <message>
        <source>&amp;Quit</source>
        <translation>退出(&amp;Q)</translation>
    </message>
    <message>
        <source>&amp;Send a command…</source>
        <translation>发送命令(&amp;S)…</translation>
    </message>
    <message>
        <source>Crash the &amp;leader</source>
        <translation>让领导者崩溃(&amp;L)</translation>
    </message>
    <message>
        <source>Crash the server that leads</source>
        <translation>让当前的领导者崩溃</translation>
    </message>
    <message>
        <source>&amp;Restart the leader</source>
        <translation>重启领导者(&amp;R)</translation>
    </message>
    <message>
        <source>Crash one of the servers that are up</source>
        <translation>让一台正在运行的服务器崩溃</translation>
    </message>
    <message>
        <source>&amp;Heal all links</source>
        <translation>修复所有链路(&amp;H)</translation>
    </message>
    <message>
        <source>A&amp;dd a server</source>
        <translation>添加服务器(&amp;D)</translation>
    </message>
    <message>
        <source>Remo&amp;ve a server</source>
        <translation>移除服务器(&amp;V)</translation>
    </message>
    <message>
        <source>&amp;Crash or restart</source>
        <translation>崩溃或重启(&amp;C)</translation>
    </message>
    <message>
        <source>&amp;Pause or resume</source>
        <translation>暂停或恢复(&amp;P)</translation>
    </message>
    <message>
        <source>&amp;Isolate</source>
        <translation>隔离(&amp;I)</translation>
    </message>
    <message>
        <source>&amp;Heal its links</source>
        <translation>修复它的链路(&amp;H)</translation>
    </message>
    <message>
        <source>&amp;Send here…</source>
        <translation>向它发送命令(&amp;S)…</translation>
    </message>
    <message>
        <source>&amp;Deliver now</source>
        <translation>立即送达(&amp;D)</translation>
    </message>
    <message>
        <source>D&amp;rop</source>
        <translation>丢弃(&amp;R)</translation>
    </message>
    <message>
        <source>De&amp;lay</source>
        <translation>延迟(&amp;L)</translation>
    </message>
    <message>
        <source>D&amp;uplicate</source>
        <translation>复制(&amp;U)</translation>
    </message>
    <message>
        <source>Cut the lin&amp;k</source>
        <translation>断开链路(&amp;K)</translation>
    </message>
    <message>
        <source>Cut it &amp;one way</source>
        <translation>单向断开(&amp;O)</translation>
    </message>
    <message>
        <source>Slo&amp;w it down</source>
        <translation>放慢(&amp;W)</translation>
    </message>
    <message>
        <source>I&amp;nspect</source>
        <translation>查看详情(&amp;N)</translation>
    </message>
    <message>
        <source>Play</source>
        <translation>播放</translation>
    </message>
    <message>
        <source>&amp;Step</source>
        <translation>单步(&amp;S)</translation>
    </message>
    <message>
        <source>Run to the next &amp;message</source>
        <translation>运行到下一条消息(&amp;M)</translation>
    </message>
    <message>
        <source>Run to the next &amp;election</source>
        <translation>运行到下一次选举(&amp;E)</translation>
    </message>
    <message>
        <source>Run to the next &amp;commit</source>
        <translation>运行到下一次提交(&amp;C)</translation>
    </message>
    <message>
        <source>Run until an entry is committed</source>
        <translation>一直运行，直到有条目被提交</translation>
    </message>
    <message>
        <source>S&amp;lower</source>
        <translation>减慢(&amp;L)</translation>
    </message>
    <message>
        <source>&amp;Faster</source>
        <translation>加快(&amp;F)</translation>
    </message>
    <message>
        <source>C&amp;ancel</source>
        <translation>取消(&amp;A)</translation>
    </message>
    <message>
        <source>Like the &amp;system</source>
        <translation>跟随系统(&amp;S)</translation>
    </message>
    <message>
        <source>Light or dark, as the system is</source>
        <translation>随系统使用浅色或深色</translation>
    </message>
    <message>
        <source>&amp;Light</source>
        <translation>浅色(&amp;L)</translation>
    </message>
    <message>
        <source>Dark ink on light paper</source>
        <translation>浅色底上的深色字</translation>
    </message>
    <message>
        <source>&amp;Dark</source>
        <translation>深色(&amp;D)</translation>
    </message>
    <message>
        <source>Light ink on dark paper</source>
        <translation>深色底上的浅色字</translation>
    </message>
    <message>
        <source>&amp;High contrast</source>
        <translation>高对比度(&amp;H)</translation>
    </message>
    <message>
        <source>Stronger lines and inks</source>
        <translation>更粗的线、更浓的字</translation>
    </message>
    <message>
        <source>For &amp;print</source>
        <translation>用于打印(&amp;P)</translation>
    </message>
    <message>
        <source>White paper, little ink</source>
        <translation>白纸，少用墨</translation>
    </message>
    <message>
        <source>&amp;Standard</source>
        <translation>标准(&amp;S)</translation>
    </message>
    <message>
        <source>Eight colours that most people tell apart best</source>
        <translation>大多数人最易分辨的八种颜色</translation>
    </message>
    <message>
        <source>&amp;Okabe–Ito</source>
        <translation>Okabe–Ito(&amp;O)</translation>
    </message>
    <message>
        <source>The eight colours of Okabe and Ito, chosen for colour-blind eyes</source>
        <translation>Okabe 与 Ito 为色盲者选定的八种颜色</translation>
    </message>
    <message>
        <source>&amp;Bigger type</source>
        <translation>放大文字(&amp;B)</translation>
    </message>
    <message>
        <source>S&amp;maller type</source>
        <translation>缩小文字(&amp;M)</translation>
    </message>
    <message>
        <source>Zoom &amp;in</source>
        <translation>放大(&amp;I)</translation>
    </message>
    <message>
        <source>Zoom &amp;out</source>
        <translation>缩小(&amp;O)</translation>
    </message>
    <message>
        <source>No zoom, and every server back in its place on the ring</source>
        <translation>不缩放，每台服务器回到环上的位置</translation>
    </message>
    <message>
        <source>&amp;Full screen</source>
        <translation>全屏(&amp;F)</translation>
    </message>
    <message>
        <source>&amp;Reset layout</source>
        <translation>重置布局(&amp;R)</translation>
    </message>
    <message>
        <source>&amp;Keys</source>
        <translation>快捷键(&amp;K)</translation>
    </message>
    <message>
        <source>Scenario &amp;language</source>
        <translation>场景语言(&amp;L)</translation>
    </message>
    <message>
        <source>The language of scenarios and saved runs</source>
        <translation>场景和已保存运行所用的语言</translation>
    </message>
    <message>
        <source>&amp;Trace format</source>
        <translation>跟踪格式(&amp;T)</translation>
    </message>
    <message>
        <source>&amp;About Flotilla</source>
        <translation>关于 Flotilla(&amp;A)</translation>
    </message>
    <message>
        <source>&amp;File</source>
        <translation>文件(&amp;F)</translation>
    </message>
    <message>
        <source>&amp;Cluster</source>
        <translation>集群(&amp;C)</translation>
    </message>
    <message>
        <source>&amp;Time</source>
        <translation>时间(&amp;T)</translation>
    </message>
    <message>
        <source>&amp;View</source>
        <translation>视图(&amp;V)</translation>
    </message>
    <message>
        <source>&amp;Theme</source>
        <translation>主题(&amp;T)</translation>
    </message>
    <message>
        <source>&amp;Colours of the terms</source>
        <translation>任期的颜色(&amp;C)</translation>
    </message>
    <message>
        <source>&amp;Help</source>
        <translation>帮助(&amp;H)</translation>
    </message>
    <message>
        <source>Wh&amp;y?</source>
        <translation>为什么(&amp;Y)？</translation>
    </message>
    <message>
        <source>Run &amp;until…</source>
        <translation>运行直到(&amp;U)…</translation>
    </message>
    <message>
        <source>Back to the last &amp;message</source>
        <translation>回到上一条消息(&amp;M)</translation>
    </message>
    <message>
        <source>Back to the last &amp;election</source>
        <translation>回到上一次选举(&amp;E)</translation>
    </message>
    <message>
        <source>Back to the last &amp;commit</source>
        <translation>回到上一次提交(&amp;C)</translation>
    </message>
    <message>
        <source>&amp;Delete the branch</source>
        <translation>删除该分支(&amp;D)</translation>
    </message>
    <message>
        <source>Open a scenario, a saved run or a trace</source>
        <translation>打开场景、已保存的运行或跟踪文件</translation>
    </message>
    <message>
        <source>&amp;All lessons</source>
        <translation>所有课程(&amp;A)</translation>
    </message>
    <message>
        <source>&amp;Next page</source>
        <translation>下一页(&amp;N)</translation>
    </message>
    <message>
        <source>&amp;Back one page</source>
        <translation>上一页(&amp;B)</translation>
    </message>
    <message>
        <source>Rebuild &amp;from the leader</source>
        <translation>从领导者重建(&amp;F)</translation>
    </message>
    <message>
        <source>Explain the &amp;signs</source>
        <translation>解释图中的符号(&amp;S)</translation>
    </message>
    <message>
        <source>&amp;Selection</source>
        <translation>选中项(&amp;S)</translation>
    </message>
    <message>
        <source>&amp;History</source>
        <translation>历史(&amp;H)</translation>
    </message>
    <message>
        <source>&amp;Panels</source>
        <translation>面板(&amp;P)</translation>
    </message>
    <message>
        <source>Back to &amp;your run</source>
        <translation>回到你的运行(&amp;Y)</translation>
    </message>
    <message>
        <source>Save your actions as a scenario that can be played again, or all events as a trace</source>
        <translation>把你的操作保存为可以重放的场景，或把所有事件保存为跟踪文件</translation>
    </message>
    <message>
        <source>&amp;Export picture…</source>
        <translation>导出图片(&amp;E)…</translation>
    </message>
    <message>
        <source>&amp;Copy picture</source>
        <translation>复制图片(&amp;C)</translation>
    </message>
    <message>
        <source>Copy the picture of the cluster to the clipboard</source>
        <translation>把集群的图片复制到剪贴板</translation>
    </message>
    <message>
        <source>Export ani&amp;mation…</source>
        <translation>导出动画(&amp;M)…</translation>
    </message>
    <message>
        <source>Save a time range of the run as a GIF or as PNG frames</source>
        <translation>把运行的一段时间保存为 GIF 或 PNG 帧</translation>
    </message>
    <message>
        <source>Change the look of the window, the keys, and how runs are written to disk</source>
        <translation>更改窗口外观、快捷键和运行的落盘方式</translation>
    </message>
    <message>
        <source>Stop the run and close the window</source>
        <translation>停止运行并关闭窗口</translation>
    </message>
    <message>
        <source>Go to the field where you type a client&apos;s command</source>
        <translation>转到输入客户端命令的输入框</translation>
    </message>
    <message>
        <source>Send an e&amp;xample</source>
        <translation>发送示例命令(&amp;X)</translation>
    </message>
    <message>
        <source>Crash the leader and restart it at once: it keeps what is on its disk</source>
        <translation>让领导者崩溃并立即重启：它保留磁盘上的内容</translation>
    </message>
    <message>
        <source>Restart &amp;all servers</source>
        <translation>重启所有服务器(&amp;A)</translation>
    </message>
    <message>
        <source>Restart every server that is down and resume every paused one</source>
        <translation>重启所有宕机的服务器，恢复所有暂停的服务器</translation>
    </message>
    <message>
        <source>&amp;Partition…</source>
        <translation>分区(&amp;P)…</translation>
    </message>
    <message>
        <source>Draw a line through the cluster: all links that cross it are cut</source>
        <translation>画一条线穿过集群：与它相交的链路全部断开</translation>
    </message>
    <message>
        <source>Restore every link that is cut</source>
        <translation>恢复所有断开的链路</translation>
    </message>
    <message>
        <source>Let the election timers expire far apart: this makes an easy election</source>
        <translation>让选举计时器的到期时间相距很远：选举会很顺利</translation>
    </message>
    <message>
        <source>Search thousands of runs for one that violates a safety property, and show it in slow motion</source>
        <translation>在数千次运行中寻找违反安全性质的一次，并以慢动作播放</translation>
    </message>
    <message>
        <source>&amp;Enable all rules</source>
        <translation>启用所有规则(&amp;E)</translation>
    </message>
    <message>
        <source>Enable every rule of Raft that is off</source>
        <translation>启用所有已关闭的 Raft 规则</translation>
    </message>
    <message>
        <source>Aut&amp;opilot</source>
        <translation>故障注入(&amp;O)</translation>
    </message>
    <message>
        <source>Let random faults and commands happen, from a seed, at a rate that you choose</source>
        <translation>按你选择的频率随机产生故障和命令，由种子决定</translation>
    </message>
    <message>
        <source>Ac&amp;cept external clients</source>
        <translation>接受外部客户端(&amp;C)</translation>
    </message>
    <message>
        <source>Open a port on each server for client programs on this machine</source>
        <translation>在每台服务器上为本机的客户端程序开放一个端口</translation>
    </message>
    <message>
        <source>Open the situation of Figure 7: logs that differ and are repaired</source>
        <translation>打开图 7 的场景，观看不一致的日志如何修复</translation>
    </message>
    <message>
        <source>&amp;Undo the last action</source>
        <translation>撤销上一个操作(&amp;U)</translation>
    </message>
    <message>
        <source>Go back to the time before your last action and continue without it</source>
        <translation>回到上一个操作之前的时刻，不执行该操作，继续运行</translation>
    </message>
    <message>
        <source>Crash the selected server, or restart it if it is down</source>
        <translation>让选中的服务器崩溃；如果它已宕机，则重启</translation>
    </message>
    <message>
        <source>For a server whose file is lost: it starts with the leader&apos;s log, if it cannot have voted since</source>
        <translation>用于文件丢失的服务器：如果它此后不可能投过票，就从领导者的日志开始</translation>
    </message>
    <message>
        <source>A paused server handles no events and keeps its state</source>
        <translation>暂停的服务器不处理事件，并保持其状态</translation>
    </message>
    <message>
        <source>Let the &amp;timer expire</source>
        <translation>让计时器到期(&amp;T)</translation>
    </message>
    <message>
        <source>Let the election timer of the selected server expire now; a leader sends heartbeats</source>
        <translation>让选中服务器的选举计时器立即到期；领导者则发送心跳</translation>
    </message>
    <message>
        <source>Cut all links of the selected server</source>
        <translation>断开选中服务器的所有链路</translation>
    </message>
    <message>
        <source>Restore every link of the selected server that is cut</source>
        <translation>恢复选中服务器的所有已断开链路</translation>
    </message>
    <message>
        <source>Type a command that the client sends to the selected server first</source>
        <translation>输入一条命令，客户端先把它发给选中的服务器</translation>
    </message>
    <message>
        <source>Deliver the selected message at once</source>
        <translation>立即送达选中的消息</translation>
    </message>
    <message>
        <source>Drop the selected message: it never arrives</source>
        <translation>丢弃选中的消息：它不会到达</translation>
    </message>
    <message>
        <source>Deliver the selected message 50 ms later</source>
        <translation>推迟 50 毫秒送达选中的消息</translation>
    </message>
    <message>
        <source>Deliver the selected message twice</source>
        <translation>把选中的消息送达两次</translation>
    </message>
    <message>
        <source>Cut the selected link in both directions</source>
        <translation>双向断开选中的链路</translation>
    </message>
    <message>
        <source>Cut the selected link in the direction that you point at</source>
        <translation>断开选中链路中你所指的方向</translation>
    </message>
    <message>
        <source>Make messages take ten times as long on the selected link</source>
        <translation>让选中链路上的消息耗时变为十倍</translation>
    </message>
    <message>
        <source>Restore the selected link in both directions, with the usual delay and losses</source>
        <translation>双向恢复选中的链路，延迟和丢失率恢复正常</translation>
    </message>
    <message>
        <source>Show all details of the selection</source>
        <translation>显示选中项的全部细节</translation>
    </message>
    <message>
        <source>Show how it came about, step by step, or what is still missing</source>
        <translation>逐步显示它的来龙去脉，或还缺少什么</translation>
    </message>
    <message>
        <source>Start or stop time</source>
        <translation>开始或停止时间</translation>
    </message>
    <message>
        <source>Run one event</source>
        <translation>运行一个事件</translation>
    </message>
    <message>
        <source>Run until a message arrives</source>
        <translation>运行到有消息到达为止</translation>
    </message>
    <message>
        <source>Run until a server starts an election or becomes leader</source>
        <translation>运行到有服务器发起选举或成为领导者为止</translation>
    </message>
    <message>
        <source>Run to the selected server&apos;s &amp;next event</source>
        <translation>运行到选中服务器的下一个事件(&amp;N)</translation>
    </message>
    <message>
        <source>Run until an event happens on the selected server</source>
        <translation>运行到选中的服务器上发生事件为止</translation>
    </message>
    <message>
        <source>Run until a condition is met: a leader, a committed entry, a message in flight …</source>
        <translation>运行到条件满足为止：有领导者、条目已提交、有消息在途中……</translation>
    </message>
    <message>
        <source>Show the state before the last event</source>
        <translation>显示上一个事件之前的状态</translation>
    </message>
    <message>
        <source>Show the last time before this one when a message arrived</source>
        <translation>显示在此之前最近一次有消息到达的时刻</translation>
    </message>
    <message>
        <source>Show the last time before this one when a server started an election or became leader</source>
        <translation>显示在此之前最近一次有服务器发起选举或成为领导者的时刻</translation>
    </message>
    <message>
        <source>Show the last time before this one when an entry was committed</source>
        <translation>显示在此之前最近一次有条目提交的时刻</translation>
    </message>
    <message>
        <source>Back to the selected server&apos;s &amp;last event</source>
        <translation>回到选中服务器的上一个事件(&amp;L)</translation>
    </message>
    <message>
        <source>Show the last time before this one when an event happened on the selected server</source>
        <translation>显示在此之前选中的服务器最近一次发生事件的时刻</translation>
    </message>
    <message>
        <source>Go to the be&amp;ginning</source>
        <translation>转到开头(&amp;G)</translation>
    </message>
    <message>
        <source>Show the start of the run</source>
        <translation>显示运行的开头</translation>
    </message>
    <message>
        <source>Go to li&amp;ve</source>
        <translation>转到实时(&amp;V)</translation>
    </message>
    <message>
        <source>Show the servers as they are now</source>
        <translation>显示服务器现在的状态</translation>
    </message>
    <message>
        <source>Switch to the &amp;branch</source>
        <translation>切换到该分支(&amp;B)</translation>
    </message>
    <message>
        <source>Continue the branch that is selected in the panel, from where you left it</source>
        <translation>从你离开的地方继续面板中选中的分支</translation>
    </message>
    <message>
        <source>Re&amp;name the branch…</source>
        <translation>重命名分支(&amp;N)…</translation>
    </message>
    <message>
        <source>Give the branch that is selected in the panel a name</source>
        <translation>为面板中选中的分支命名</translation>
    </message>
    <message>
        <source>Delete the branch that is selected in the panel, and all branches that started from it</source>
        <translation>删除面板中选中的分支，以及从它开始的所有分支</translation>
    </message>
    <message>
        <source>Boo&amp;kmark this time…</source>
        <translation>为此时刻添加书签(&amp;K)…</translation>
    </message>
    <message>
        <source>Stop a run to an event or to a condition</source>
        <translation>停止运行到某个事件或条件</translation>
    </message>
    <message>
        <source>Show the lesson that is open, or the list of lessons</source>
        <translation>显示打开的课程，或课程列表</translation>
    </message>
    <message>
        <source>On &amp;disk</source>
        <translation>磁盘数据(&amp;D)</translation>
    </message>
    <message>
        <source>Read the servers&apos; SQLite files and the ledger</source>
        <translation>查看各服务器的 SQLite 文件和 leader_logs.db</translation>
    </message>
    <message>
        <source>&amp;Break a rule</source>
        <translation>打破规则(&amp;B)</translation>
    </message>
    <message>
        <source>&amp;Network</source>
        <translation>网络(&amp;N)</translation>
    </message>
    <message>
        <source>&amp;Timing</source>
        <translation>时间参数(&amp;T)</translation>
    </message>
    <message>
        <source>B&amp;ranches</source>
        <translation>分支(&amp;R)</translation>
    </message>
    <message>
        <source>List the branches of this run and switch between them</source>
        <translation>列出本次运行的分支并在其间切换</translation>
    </message>
    <message>
        <source>Include h&amp;eartbeats</source>
        <translation>包括心跳(&amp;E)</translation>
    </message>
    <message>
        <source>Make all letters larger, up to three times, for a projector</source>
        <translation>放大所有文字，最多三倍，适合投影</translation>
    </message>
    <message>
        <source>Make all letters smaller</source>
        <translation>缩小所有文字</translation>
    </message>
    <message>
        <source>Show a part of the cluster larger</source>
        <translation>放大显示集群的一部分</translation>
    </message>
    <message>
        <source>Show more of the cluster</source>
        <translation>显示更多集群内容</translation>
    </message>
    <message>
        <source>Show the whole cl&amp;uster</source>
        <translation>显示整个集群(&amp;U)</translation>
    </message>
    <message>
        <source>Fill the screen with the window</source>
        <translation>让窗口占满屏幕</translation>
    </message>
    <message>
        <source>Large type on the full screen. {key:PgDown} goes on, {key:PgUp} goes back</source>
        <translation>全屏大字。{key:PgDown} 继续，{key:PgUp} 返回</translation>
    </message>
    <message>
        <source>Go to the next page of the lesson</source>
        <translation>转到课程的下一页</translation>
    </message>
    <message>
        <source>Show the page before, and the servers as they were then</source>
        <translation>显示上一页，以及服务器当时的状态</translation>
    </message>
    <message>
        <source>&amp;Restart the lesson</source>
        <translation>重新开始课程(&amp;R)</translation>
    </message>
    <message>
        <source>Start again at the first page, with new servers</source>
        <translation>用新的服务器从第一页重新开始</translation>
    </message>
    <message>
        <source>Show all keys on one sheet</source>
        <translation>在一页上显示所有快捷键</translation>
    </message>
    <message>
        <source>&amp;Manual</source>
        <translation>手册(&amp;M)</translation>
    </message>
    <message>
        <source>Open the manual: the window, scenarios, the command line, teaching</source>
        <translation>打开手册：窗口、场景、命令行、教学</translation>
    </message>
    <message>
        <source>The format of traces, which flotilla-cli writes with --trace</source>
        <translation>跟踪文件的格式，由 flotilla-cli 的 --trace 写出</translation>
    </message>
    <message>
        <source>Show the version, the libraries and the licence</source>
        <translation>显示版本、所用的库和许可证</translation>
    </message>
    <message>
        <source>Open lin&amp;k…</source>
        <translation>打开链接(&amp;K)…</translation>
    </message>
    <message>
        <source>Copy &amp;link</source>
        <translation>复制链接(&amp;L)</translation>
    </message>
    <message>
        <source>Copy a link that opens this run in Flotilla, at this time</source>
        <translation>复制一个链接：在 Flotilla 中打开此运行的这一时刻</translation>
    </message>
    <message>
        <source>Transfer leadership</source>
        <translation>转移领导权</translation>
    </message>
    <message>
        <source>The leader brings the selected server up to date and tells it to start an election</source>
        <translation>领导者让所选服务器的日志跟上，然后通知它发起选举</translation>
    </message>
    <message>
        <source>Take a snapshot</source>
        <translation>生成快照</translation>
    </message>
    <message>
        <source>Let the selected server replace the applied entries of its log by a snapshot</source>
        <translation>让所选服务器用快照取代日志中已应用的条目</translation>
    </message>
    <message>
        <source>Learn Raft in short lessons</source>
        <translation>用简短的课程学习 Raft</translation>
    </message>
    <message>
        <source>New etc&amp;d cluster…</source>
        <translation>新建 etcd 集群(&amp;D)…</translation>
    </message>
    <message>
        <source>Start real etcd members on this computer, with Flotilla between them</source>
        <translation>在这台电脑上启动真实的 etcd 成员，它们的消息经过 Flotilla</translation>
    </message>
    <message>
        <source>&amp;Watch an etcd cluster…</source>
        <translation>观察 etcd 集群(&amp;W)…</translation>
    </message>
    <message>
        <source>Show the state of a running etcd cluster, without changing it</source>
        <translation>显示运行中的 etcd 集群的状态，不作任何更改</translation>
    </message>
    <message>
        <source>Hold</source>
        <translation>扣留</translation>
    </message>
    <message>
        <source>Hold the selected message, or all messages of the selected link; or release them</source>
        <translation>扣留所选消息或所选链路上的所有消息，或将其放行</translation>
    </message>
    <message>
        <source>Keep a ma&amp;rk</source>
        <translation>保存标记(&amp;R)</translation>
    </message>
    <message>
        <source>Copy the members&apos; data, so that you can go back to this time</source>
        <translation>复制各成员的数据，以便回到这一时刻</translation>
    </message>
    <message>
        <source>&amp;Go back to the last mark</source>
        <translation>回到上一个标记(&amp;G)</translation>
    </message>
    <message>
        <source>Restart all members with their data of the last mark, in a new branch</source>
        <translation>在新分支中，用上一个标记的数据重启所有成员</translation>
    </message>
    <message>
        <source>Ter&amp;minal</source>
        <translation>终端(&amp;M)</translation>
    </message>
    <message>
        <source>Send put, get, watch and lease commands to etcd, and go back to marks</source>
        <translation>向 etcd 发送 put、get、watch 和 lease 命令，或回到标记</translation>
    </message>
    <message>
        <source>&amp;Learn</source>
        <translation>学习(&amp;L)</translation>
    </message>
    <message>
        <source>Start a new server. It joins the cluster as soon as there is a leader</source>
        <translation>启动一台新服务器。一旦有了领导者，它就加入集群</translation>
    </message>
    <message>
        <source>The leader removes the selected server, which is then stopped</source>
        <translation>领导者移除选中的服务器，随后它被停止</translation>
    </message>
    <message>
        <source>Return to the run as it was before you took the action back</source>
        <translation>回到你撤销该操作之前的运行</translation>
    </message>
    <message>
        <source>Step &amp;back</source>
        <translation>后退一步(&amp;B)</translation>
    </message>
    <message>
        <source>&amp;Events</source>
        <translation>事件(&amp;E)</translation>
    </message>
    <message>
        <source>etcd lo&amp;g</source>
        <translation>etcd 日志(&amp;G)</translation>
    </message>
    <message>
        <source>Show the log output of the etcd members, up to the time that the window shows</source>
        <translation>显示 etcd 成员的日志输出，直到窗口所示的时刻</translation>
    </message>
    <message>
        <source>&amp;Hide the side panel</source>
        <translation>隐藏侧边面板(&amp;H)</translation>
    </message>
    <message>
        <source>Give the stage the whole window</source>
        <translation>让画面占满整个窗口</translation>
    </message>
    <message>
        <source>&amp;Present to a class</source>
        <translation>课堂演示(&amp;P)</translation>
    </message>
    <message>
        <source>Show the side panel as at the first start</source>
        <translation>把侧边面板恢复到首次启动时的样子</translation>
    </message>
    <message>
        <source>Crash a rando&amp;m server</source>
        <translation>随机让一台服务器崩溃(&amp;M)</translation>
    </message>
    <message>
        <source>Redo the actio&amp;n</source>
        <translation>重做操作(&amp;N)</translation>
    </message>
    <message>
        <source>Cut the po&amp;wer of all servers</source>
        <translation>切断所有服务器的电源(&amp;W)</translation>
    </message>
    <message>
        <source>A power failure: all servers crash, and lose what is only in their caches</source>
        <translation>断电：所有服务器崩溃，并丢失只在缓存中的内容</translation>
    </message>
    <message>
        <source>Slow disk</source>
        <translation>慢磁盘</translation>
    </message>
    <message>
        <source>Each save of the selected server takes 40 ms, and its replies wait for it</source>
        <translation>所选服务器的每次持久化需要 40 ms，它的回复要等待持久化</translation>
    </message>
    <message>
        <source>Stalling disk</source>
        <translation>磁盘卡顿</translation>
    </message>
    <message>
        <source>Each save takes two election timeouts, and the server handles nothing meanwhile</source>
        <translation>每次持久化需要两个选举超时，其间服务器不处理任何事</translation>
    </message>
    <message>
        <source>Save to the cache only</source>
        <translation>只写入缓存</translation>
    </message>
    <message>
        <source>Saves end without fsync, and reach the disk every two minutes. This is not Raft</source>
        <translation>写入时不调用 fsync，每两分钟才刷盘一次。这不符合 Raft</translation>
    </message>
    <message>
        <source>Cut the power</source>
        <translation>切断电源</translation>
    </message>
    <message>
        <source>A power failure: the selected server crashes, and loses what is only in its cache</source>
        <translation>断电：所选服务器崩溃，并丢失只在缓存中的内容</translation>
    </message>
    <message>
        <source>Delete its file</source>
        <translation>删除它的文件</translation>
    </message>
    <message>
        <source>Crash the selected server and damage its disk: all its data is gone</source>
        <translation>让所选服务器崩溃并损坏它的磁盘：它的所有数据都会消失</translation>
    </message>
    <message>
        <source>Cut off its last entry</source>
        <translation>截掉它的最后一个条目</translation>
    </message>
    <message>
        <source>Crash the selected server and damage its disk: its file loses the last entry</source>
        <translation>让所选服务器崩溃并损坏它的磁盘：它的文件会丢失最后一个条目</translation>
    </message>
    <message>
        <source>Crash the selected server and damage the selected entry on its disk, or the last one</source>
        <translation>让所选服务器崩溃，并损坏它磁盘上选中的条目或最后一个条目</translation>
    </message>
    <message>
        <source>&amp;Questions</source>
        <translation>题目(&amp;Q)</translation>
    </message>
    <message>
        <source>Predict what Raft does, in new cases every time</source>
        <translation>预测 Raft 的行为，每次都是新的情形</translation>
    </message>
    <message>
        <source>&amp;Puzzles</source>
        <translation>谜题(&amp;P)</translation>
    </message>
    <message>
        <source>Play the network and the failures, and reach a goal in few moves</source>
        <translation>扮演网络和故障，用尽量少的步数达到目标</translation>
    </message>
    <message>
        <source>Go to the next ans&amp;wer</source>
        <translation>转到下一个答案(&amp;W)</translation>
    </message>
    <message>
        <source>Move the focus to the answers of the page&apos;s question. {key:Return} chooses one</source>
        <translation>把焦点移到本页问题的答案上。按 {key:Return} 选择</translation>
    </message>
    <message>
        <source>Open an assi&amp;gnment…</source>
        <translation>打开作业(&amp;G)…</translation>
    </message>
    <message>
        <source>Work on the file that your teacher has given you</source>
        <translation>完成老师给你的文件</translation>
    </message>
    <message>
        <source>&amp;Export progress…</source>
        <translation>导出进度(&amp;E)…</translation>
    </message>
    <message>
        <source>Save your lessons, questions and puzzles that are done as a file</source>
        <translation>把你已完成的课程、题目和谜题保存为文件</translation>
    </message>
    <message>
        <source>&amp;Import progress…</source>
        <translation>导入进度(&amp;I)…</translation>
    </message>
    <message>
        <source>Add the progress of such a file to yours</source>
        <translation>把这样一个文件中的进度并入你的进度</translation>
    </message>
    <message>
        <source>Open the run, scenario or lesson that a link leads to, or a copied table of logs</source>
        <translation>打开链接指向的运行、场景或课程，或已复制的日志表</translation>
    </message>
    <message>
        <source>&amp;Your own logs</source>
        <translation>分析你的日志(&amp;Y)</translation>
    </message>
    <message>
        <source>Paste or type a table of logs: can it exist, who can win, which entries are safe</source>
        <translation>粘贴或输入一张日志表：它可能存在吗，谁能获胜，哪些条目是安全的</translation>
    </message>
    <message>
        <source>E&amp;dit these logs</source>
        <translation>编辑这些日志(&amp;D)</translation>
    </message>
    <message>
        <source>Change, judge, copy or export the logs that the stage shows</source>
        <translation>修改、判定、复制或导出画面上显示的日志</translation>
    </message>
    <message>
        <source>Ask a question about Raft, or find a command, a lesson or a section of the manual</source>
        <translation>询问 Raft 的问题，或查找命令、课程和手册章节</translation>
    </message>
    <message>
        <source>Let the &amp;timers expire far apart</source>
        <translation>让计时器错开到期(&amp;T)</translation>
    </message>
    <message>
        <source>Search &amp;for a safety violation</source>
        <translation>搜索违反安全性质的运行(&amp;F)</translation>
    </message>
    <message>
        <source>Open the logs of Figure 7</source>
        <translation>打开图 7 的日志</translation>
    </message>
    <message>
        <source>Add a client</source>
        <translation>添加客户端</translation>
    </message>
    <message>
        <source>Start another client. Click a client to send commands through it</source>
        <translation>再启动一个客户端。点击某个客户端，即可通过它发送命令</translation>
    </message>
    <message>
        <source>Change its &amp;latency and loss…</source>
        <translation>修改延迟和丢包率(&amp;L)…</translation>
    </message>
    <message>
        <source>Show the selected link in the panel “Network”</source>
        <translation>在“网络”面板中显示所选链路</translation>
    </message>
    <message>
        <source>&amp;Heal the link</source>
        <translation>修复链路(&amp;H)</translation>
    </message>
    <message>
        <source>List the steps of the run so far, or every event</source>
        <translation>列出运行至今的步骤，或所有事件</translation>
    </message>
    <message>
        <source>Show how something came about, and the state of the selection</source>
        <translation>显示事情的起因，以及所选对象的状态</translation>
    </message>
    <message>
        <source>Disable a rule of Raft, and see which safety properties are satisfied</source>
        <translation>关闭 Raft 的一条规则，看看哪些安全性质仍然满足</translation>
    </message>
    <message>
        <source>Change the latency and the loss of all links or of one</source>
        <translation>修改所有链路或某条链路的延迟和丢包率</translation>
    </message>
    <message>
        <source>Change the election timeouts and heartbeats, and turn on extensions such as pre-vote</source>
        <translation>修改选举超时和心跳，启用预投票等扩展</translation>
    </message>
    <message>
        <source>Open the page of the manual that lists all signs of the stage</source>
        <translation>打开手册中列出画面中所有标记的页面</translation>
    </message>
    <message>
        <source>Let a client send a command such as x=1 to the leader</source>
        <translation>让一个客户端向领导者发送一条命令，例如 x=1</translation>
    </message>
    <message>
        <source>&amp;Give it a command</source>
        <translation>给它一条命令(&amp;G)</translation>
    </message>
    <message>
        <source>Copy as Merm&amp;aid</source>
        <translation>复制为 Mermaid(&amp;A)</translation>
    </message>
    <message>
        <source>Copy the messages in sight as a Mermaid sequence diagram, for an issue or a README</source>
        <translation>把可见的消息复制为 Mermaid 时序图，用于 issue 或 README</translation>
    </message>
    <message>
        <source>Me&amp;ssages over time</source>
        <translation>消息时序图(&amp;S)</translation>
    </message>
    <message>
        <source>Show a space-time diagram, with an arrow for each message, in place of the stage</source>
        <translation>用时空图代替画面，每条消息是一个箭头</translation>
    </message>
    <message>
        <source>List heartbeats and other routine events too, and draw them in the diagram</source>
        <translation>也列出心跳等例行事件，并在时序图中画出</translation>
    </message>
    <message>
        <source>Play one step of the story, and wait</source>
        <translation>播放一步，然后等待</translation>
    </message>
    <message>
        <source>Show the end of the step before</source>
        <translation>显示上一步的结尾</translation>
    </message>
    <message>
        <source>One e&amp;vent</source>
        <translation>一个事件(&amp;V)</translation>
    </message>
    <message>
        <source>One eve&amp;nt back</source>
        <translation>后退一个事件(&amp;N)</translation>
    </message>
    <message>
        <source>Play &amp;in steps</source>
        <translation>逐步播放(&amp;I)</translation>
    </message>
    <message>
        <source>Give each step the time to read it. Without this, time runs at a constant speed</source>
        <translation>为每一步留出阅读时间。关闭后，时间匀速前进</translation>
    </message>
    <message>
        <source>The selected leader appends a command such as v1 at once, without a client&apos;s request</source>
        <translation>选中的领导者立即追加一条命令（如 v1），无需客户端请求</translation>
    </message>
    <message>
        <source>Move the speed slider one position to the left</source>
        <translation>将速度滑块左移一格</translation>
    </message>
    <message>
        <source>Move the speed slider one position to the right</source>
        <translation>将速度滑块右移一格</translation>
    </message>
    <message>
        <source>Cause a spl&amp;it vote</source>
        <translation>造成选票瓜分(&amp;I)</translation>
    </message>
    <message>
        <source>Back to &amp;where the branch began</source>
        <translation>回到分支开始的地方(&amp;W)</translation>
    </message>
    <message>
        <source>Return to the branch that this one started from, at that moment. Both are kept</source>
        <translation>回到原分支中当前分支开始的时刻。两个分支都会保留</translation>
    </message>
    <message>
        <source>&amp;Repeat my later actions</source>
        <translation>重复我的后续操作(&amp;R)</translation>
    </message>
    <message>
        <source>Do in this branch what you did later in the branch that it started from</source>
        <translation>在当前分支中重复你后来在原分支中做过的操作</translation>
    </message>
    <message>
        <source>Give this moment a caption, a flag on the timeline and a stop for Step, or change its caption</source>
        <translation>为这一时刻添加标题、时间线上的旗标和单步的停止点，或修改其标题</translation>
    </message>
    <message>
        <source>Return to where this branch began, or else to your last run as you left it</source>
        <translation>回到此分支的起点，否则回到你上次离开时的运行</translation>
    </message>
    <message>
        <source>Set the disk&apos;s delay…</source>
        <translation>设置磁盘延迟…</translation>
    </message>
    <message>
        <source>Type how many milliseconds each save of the selected server takes</source>
        <translation>输入所选服务器每次持久化所需的毫秒数</translation>
    </message>
    <message>
        <source>Cut it the other way</source>
        <translation>反向断开</translation>
    </message>
    <message>
        <source>Cut the selected link against the direction that you point at</source>
        <translation>沿你所指方向的反方向断开所选链路</translation>
    </message>
    <message>
        <source>Find in Events</source>
        <translation>在事件中查找</translation>
    </message>
    <message>
        <source>Type a text, and list the steps that contain it</source>
        <translation>输入文本，列出包含它的步骤</translation>
    </message>
    <message>
        <source>Crash with an unreadable entry</source>
        <translation>崩溃并让一个条目无法读取</translation>
    </message>
    <message>
        <source>Ask a &amp;question…</source>
        <translation>提问(&amp;Q)…</translation>
    </message>
    <message>
        <source>&amp;Compare with its parent</source>
        <translation>与父分支比较(&amp;C)</translation>
    </message>
    <message>
        <source>Crash, and lose its &amp;messages in flight</source>
        <translation>崩溃，并丢失它在途中的消息(&amp;M)</translation>
    </message>
    <message>
        <source>Crash the selected server, and drop all its messages that have not arrived yet</source>
        <translation>让选中的服务器崩溃，并丢弃它所有尚未送达的消息</translation>
    </message>
    <message>
        <source>Save the story and its endings as a PDF, with a page for each step and bookmark</source>
        <translation>把故事及其各种结局保存为 PDF，每个步骤和书签各占一页</translation>
    </message>
    <message>
        <source>Judge the change in the selected branch by 1,000 runs of it and of its parent</source>
        <translation>把选中的分支及其父分支各运行 1,000 次，评判其中的改动</translation>
    </message>
    <message>
        <source>Export sl&amp;ides…</source>
        <translation>导出幻灯片(&amp;I)…</translation>
    </message>
    <message>
        <source>Crash the leader, and let all election timers expire at the same time</source>
        <translation>让领导者崩溃，并让所有选举计时器同时到期</translation>
    </message>
    <message>
        <source>Start a new run: choose the servers and their names, the seed and the timing</source>
        <translation>开始新的运行：选择服务器及其名称、种子和时间参数</translation>
    </message>
</context>
<context>
    <name>flotilla::AboutDialog</name>
    <message>
        <source>data folder</source>
        <translation>数据文件夹</translation>
    </message>
    <message>
        <source>About Flotilla</source>
        <translation>关于 Flotilla</translation>
    </message>
    <message>
        <source>Versions</source>
        <translation>版本</translation>
    </message>
    <message>
        <source>&amp;Copy the versions</source>
        <translation>复制版本信息(&amp;C)</translation>
    </message>
    <message>
        <source>Copied</source>
        <translation>已复制</translation>
    </message>
    <message>
        <source>Shows the Raft consensus algorithm on real threads, sockets and files, in virtual time that you control.
Free under the MIT licence. Uses Qt (LGPL 3) and SQLite (public domain).</source>
        <translation>在真实的线程、套接字和文件上展示 Raft 共识算法，虚拟时间由你控制。
在 MIT 许可下自由使用。使用了 Qt（LGPL 3）和 SQLite（公有领域）。</translation>
    </message>
    <message>
        <source>About this page, its sources and the desktop program</source>
        <translation>关于此网页、其源代码和桌面程序</translation>
    </message>
    <message>
        <source>log: %1</source>
        <translation>问题日志：%1</translation>
    </message>
    <message>
        <source>&amp;Copy versions and log</source>
        <translation>复制版本信息和问题日志(&amp;C)</translation>
    </message>
    <message>
        <source>Versions and log</source>
        <translation>版本信息和问题日志</translation>
    </message>
</context>
<context>
    <name>flotilla::Acts</name>
    <message>
        <source>&amp;Crash</source>
        <translation>崩溃(&amp;C)</translation>
    </message>
    <message>
        <source>Rest&amp;art</source>
        <translation>重启(&amp;A)</translation>
    </message>
    <message>
        <source>&amp;Pause</source>
        <translation>暂停(&amp;P)</translation>
    </message>
    <message>
        <source>R&amp;esume</source>
        <translation>恢复(&amp;E)</translation>
    </message>
    <message>
        <source>Send heart&amp;beats now</source>
        <translation>立即发送心跳(&amp;B)</translation>
    </message>
    <message>
        <source>&amp;Undo the last action</source>
        <translation>撤销上一个操作(&amp;U)</translation>
    </message>
    <message>
        <source>&amp;Undo: %1</source>
        <translation>撤销：%1(&amp;U)</translation>
    </message>
    <message>
        <source>Let the &amp;timer expire</source>
        <translation>让计时器到期(&amp;T)</translation>
    </message>
    <message>
        <source>Redo the actio&amp;n</source>
        <translation>重做操作(&amp;N)</translation>
    </message>
    <message>
        <source>Redo the actio&amp;n: %1</source>
        <translation>重做操作：%1(&amp;N)</translation>
    </message>
    <message>
        <source>select a link</source>
        <translation>请选中一条链路</translation>
    </message>
    <message>
        <source>the link has no fault</source>
        <translation>这条链路没有故障</translation>
    </message>
    <message>
        <source>Cut one way: %1 → %2</source>
        <translation>单向断开：%1 → %2</translation>
    </message>
    <message>
        <source>Cut it &amp;one way</source>
        <translation>单向断开(&amp;O)</translation>
    </message>
    <message>
        <source>Cut it the other way</source>
        <translation>反向断开</translation>
    </message>
    <message>
        <source>%1 crashes first, since its heartbeats would restart all election timers.</source>
        <translation>%1 先崩溃，因为它的心跳会重置所有选举计时器。</translation>
    </message>
</context>
<context>
    <name>flotilla::AdviceBox</name>
    <message>
        <source>No action can commit this entry, as long as Raft&apos;s rules hold.</source>
        <translation>只要 Raft 的规则成立，就没有操作能提交这个条目。</translation>
    </message>
    <message>
        <source>Pause to see what would help.</source>
        <translation>暂停后可以看到什么操作有帮助。</translation>
    </message>
    <message>
        <source>Trying what would help …</source>
        <translation>正在尝试什么操作有帮助…</translation>
    </message>
    <message>
        <source>Do all of this</source>
        <translation>全部执行</translation>
    </message>
    <message>
        <source>Do this</source>
        <translation>执行</translation>
    </message>
</context>
<context>
    <name>flotilla::AnswerForm</name>
    <message>
        <source>take %1 out of the answer</source>
        <translation>把%1从答案中去掉</translation>
    </message>
    <message>
        <source>choose %1</source>
        <translation>选择 %1</translation>
    </message>
    <message>
        <source>Click it in the picture.</source>
        <translation>请在图中点击它。</translation>
    </message>
    <message>
        <source>Chosen: %1</source>
        <translation>已选：%1</translation>
    </message>
    <message>
        <source>None</source>
        <translation>一个也没有</translation>
    </message>
    <message>
        <source>Click them in the picture, or choose “None”.</source>
        <translation>请在图中点击它们，或选择“一个也没有”。</translation>
    </message>
</context>
<context>
    <name>flotilla::AppendButtons</name>
    <message>
        <source>Give %1 a command, without a client</source>
        <translation>不经客户端，直接给 %1 一条命令</translation>
    </message>
    <message>
        <source>Further commands wait at %1. Click + in the log of %2 to give it commands directly.</source>
        <translation>后面的命令在 %1 等待。点击 %2 日志中的 +，可以直接给它命令。</translation>
    </message>
</context>
<context>
    <name>flotilla::AssignmentPane</name>
    <message>
        <source>Your name</source>
        <translation>你的姓名</translation>
    </message>
    <message>
        <source>Tasks</source>
        <translation>题目</translation>
    </message>
    <message>
        <source>Save the hand-in…</source>
        <translation>保存答卷…</translation>
    </message>
    <message>
        <source>Save the hand-in</source>
        <translation>保存答卷</translation>
    </message>
    <message>
        <source>Hand-in (*.txt)</source>
        <translation>答卷 (*.txt)</translation>
    </message>
    <message>
        <source>Assignment</source>
        <translation>作业</translation>
    </message>
    <message>
        <source>Open the task</source>
        <translation>打开此题</translation>
    </message>
    <message>
        <source>Begin</source>
        <translation>开始</translation>
    </message>
    <message>
        <source>Type your name as your teacher knows it. Your cases depend on it, and your answers are kept under it.</source>
        <translation>请输入老师所知的你的姓名。你的题目取决于它，你的答案也保存在这个姓名下。</translation>
    </message>
    <message>
        <source>solved, moves: %1</source>
        <translation>已解出，步数：%1</translation>
    </message>
    <message>
        <source>right</source>
        <translation>正确</translation>
    </message>
    <message>
        <source>wrong</source>
        <translation>错误</translation>
    </message>
    <message>
        <source>Open tasks: %1. Your first answer to each question counts.</source>
        <translation>未完成的题：%1。每道题以你的第一次回答为准。</translation>
    </message>
    <message>
        <source>All tasks are done. Save the hand-in, and send it to your teacher.</source>
        <translation>所有题都已完成。请保存答卷并发给老师。</translation>
    </message>
    <message>
        <source>The hand-in is saved.</source>
        <translation>答卷已保存。</translation>
    </message>
    <message>
        <source>Send %1 to your teacher.</source>
        <translation>请把 %1 发给老师。</translation>
    </message>
    <message>
        <source>Back to the assignment</source>
        <translation>回到作业</translation>
    </message>
    <message>
        <source>hints: %1</source>
        <translation>提示：%1 次</translation>
    </message>
    <message>
        <source>points: %1 of %2</source>
        <translation>得分：%1/%2</translation>
    </message>
    <message>
        <source>points: %1</source>
        <translation>分值：%1</translation>
    </message>
    <message>
        <source>%1 · points: %2 of %3</source>
        <translation>%1 · 得分：%2/%3</translation>
    </message>
    <message>
        <source>A prediction that you skip counts as wrong.</source>
        <translation>跳过的预测算作答错。</translation>
    </message>
    <message>
        <source>Your latest answers are not stored. Save the hand-in in another place before you close the window.</source>
        <translation>你最新的答案没有保存下来。关闭窗口之前，请把答卷保存到其他位置。</translation>
    </message>
</context>
<context>
    <name>flotilla::AutopilotBar</name>
    <message>
        <source>Autopilot</source>
        <translation>故障注入</translation>
    </message>
    <message>
        <source>seed</source>
        <translation>种子</translation>
    </message>
    <message>
        <source>Seed of the autopilot</source>
        <translation>故障注入的种子</translation>
    </message>
    <message>
        <source>Stop</source>
        <translation>停止</translation>
    </message>
    <message>
        <source>Stop the autopilot</source>
        <translation>停止故障注入</translation>
    </message>
    <message>
        <source>Faults per second</source>
        <translation>每秒故障数</translation>
    </message>
    <message>
        <source>How many faults and repairs happen in a second of virtual time</source>
        <translation>虚拟时间每秒发生多少次故障和修复</translation>
    </message>
    <message>
        <source>The same seed, started at the same time, gives the same faults</source>
        <translation>相同的种子在相同的时刻开始，会产生相同的故障</translation>
    </message>
    <message>
        <source>Stop making faults; what is down or cut stays so</source>
        <translation>不再产生故障；已宕机或断开的保持原样</translation>
    </message>
    <message>
        <source>Autopilot: random commands, and faults at this rate</source>
        <translation>故障注入：随机发送命令，并按此频率产生故障</translation>
    </message>
    <message>
        <source> / virtual s</source>
        <translation> 次/虚拟秒</translation>
    </message>
</context>
<context>
    <name>flotilla::Backend</name>
    <message>
        <source>The next event</source>
        <translation>下一个事件</translation>
    </message>
    <message>
        <source>This run has no branches.</source>
        <translation>此运行没有分支。</translation>
    </message>
</context>
<context>
    <name>flotilla::Bookmarks</name>
    <message>
        <source>Bookmark</source>
        <translation>书签</translation>
    </message>
    <message>
        <source>Caption of the bookmark at %1 (leave it empty to delete the bookmark)</source>
        <translation>%1 处书签的标题（留空则删除书签）</translation>
    </message>
    <message>
        <source>A presentation may cut a caption that is this long.</source>
        <translation>演示时，这么长的标题可能会被截断。</translation>
    </message>
    <message>
        <source>The bookmark keeps the majorities of entry %1.</source>
        <translation>此书签会保留条目 %1 的多数派。</translation>
    </message>
</context>
<context>
    <name>flotilla::BranchBin</name>
    <message>
        <source>The branch “%1” is restored.</source>
        <translation>分支“%1”已恢复。</translation>
    </message>
    <message>
        <source>The branch “%1” is deleted.</source>
        <translation>分支“%1”已删除。</translation>
    </message>
    <message numerus="yes">
        <source>The branch “%1” is deleted, and %n that started from it.</source>
        <translation>
            <numerusform>分支“%1”已删除，从它开始的 %n 个分支也已删除。</numerusform>
        </translation>
    </message>
    <message>
        <source>Restore it</source>
        <translation>恢复</translation>
    </message>
</context>
<context>
    <name>flotilla::BranchGuide</name>
    <message>
        <source>Branch “%1” continues at %2 s.</source>
        <translation>分支“%1”从 %2 秒处继续。</translation>
    </message>
    <message>
        <source>Bookmarks left behind: %1. Their captions may be untrue here.</source>
        <translation>有 %1 个书签留在原分支中。它们的说明在这里可能不再成立。</translation>
    </message>
    <message>
        <source>Copy the bookmarks here</source>
        <translation>把书签复制到这里</translation>
    </message>
    <message>
        <source>Later bookmarks no longer fit this branch. Undo restores them.</source>
        <translation>之后的书签不再适用于当前分支。撤销可以恢复它们。</translation>
    </message>
    <message>
        <source>Repeat actions</source>
        <translation>重复操作</translation>
    </message>
    <message>
        <source>Return there</source>
        <translation>回到那里</translation>
    </message>
    <message>
        <source>Return to the branch before</source>
        <translation>回到原分支</translation>
    </message>
    <message>
        <source>go back in time and act there first</source>
        <translation>请先回到较早的时刻并在那里操作</translation>
    </message>
    <message>
        <source>a script is playing</source>
        <translation>脚本正在播放</translation>
    </message>
    <message>
        <source>none comes after this branch&apos;s last action</source>
        <translation>没有晚于当前分支最后一个操作的操作</translation>
    </message>
    <message>
        <source>Show where the branches part</source>
        <translation>显示分支分开的地方</translation>
    </message>
    <message>
        <source>{PreviousRun} takes you back.</source>
        <translation>按 {PreviousRun} 回到此分支的起点。</translation>
    </message>
</context>
<context>
    <name>flotilla::BranchesModel</name>
    <message>
        <source>no leader in term %1</source>
        <translation>任期 %1 没有领导者</translation>
    </message>
    <message>
        <source>%1 leads term %2</source>
        <translation>%1 领导任期 %2</translation>
    </message>
    <message>
        <source>%1: %2</source>
        <translation>%1：%2</translation>
    </message>
    <message>
        <source>%1
%2</source>
        <translation>%1
%2</translation>
    </message>
    <message>
        <source>%1
%2
Double-click: continue this branch</source>
        <translation>%1
%2
双击：继续这个分支</translation>
    </message>
    <message>
        <source>%1 to %2 s</source>
        <translation>%1 到 %2 秒</translation>
    </message>
    <message>
        <source>%1 committed</source>
        <translation>已提交 %1 条</translation>
    </message>
    <message>
        <source>%1 is violated at %2 s</source>
        <translation>%2 秒时违反了%1</translation>
    </message>
</context>
<context>
    <name>flotilla::BranchesPanel</name>
    <message>
        <source>To start a branch, go back in the timeline and act there, for example crash a server. The original run stays as a branch of its own.</source>
        <translation>要新建分支，请在时间线上往回走，并在那里进行操作，例如使一台服务器崩溃。原来的运行会作为单独的分支保留。</translation>
    </message>
    <message>
        <source>Branches of the run</source>
        <translation>运行的分支</translation>
    </message>
    <message>
        <source>Double-click a branch to continue it.</source>
        <translation>双击一个分支即可继续运行它。</translation>
    </message>
    <message>
        <source>go back in time and act there first</source>
        <translation>请先回到较早的时刻并在那里操作</translation>
    </message>
    <message>
        <source>the original run has no parent; select another branch</source>
        <translation>原来的运行没有父分支；请选择另一个分支</translation>
    </message>
    <message>
        <source>To judge a change, select its branch and compare it.</source>
        <translation>要评判一项修改，请选中它的分支并进行比较。</translation>
    </message>
    <message>
        <source>Long press on a branch: switch, compare or delete.</source>
        <translation>长按分支：切换、比较或删除。</translation>
    </message>
</context>
<context>
    <name>flotilla::BrokenRulesBar</name>
    <message>
        <source>This is not Raft: the rule “%1” is off.</source>
        <translation>这不是 Raft：规则“%1”已关闭。</translation>
    </message>
    <message>
        <source>This is not Raft: %1 rules are off (%2).</source>
        <translation>这不是 Raft：%1 条规则已关闭（%2）。</translation>
    </message>
    <message>
        <source>; </source>
        <translation>；</translation>
    </message>
    <message>
        <source>This is not Raft: servers reply before their state is on the disk.</source>
        <translation>这不是 Raft：服务器在状态落盘之前就回复。</translation>
    </message>
    <message>
        <source>%1 Servers also reply before their state is on the disk.</source>
        <translation>%1服务器还会在状态落盘之前就回复。</translation>
    </message>
</context>
<context>
    <name>flotilla::BuiltInBackend</name>
    <message>
        <source>External clients cannot connect to a simulated cluster, because its servers have no sockets.</source>
        <translation>外部客户端无法连接模拟的集群，因为它的服务器没有套接字。</translation>
    </message>
    <message>
        <source>rejects an unauthenticated connection: %1</source>
        <translation>拒绝未经认证的连接：%1</translation>
    </message>
    <message>
        <source>From %1 s on, the run may differ from its record: %2.</source>
        <translation>从 %1 s 起，运行可能与记录不同：%2。</translation>
    </message>
    <message>
        <source>An earlier version recorded this run. From %1 s on it may take another course, because of a correction: %2.</source>
        <translation>这次运行由较早的版本记录。由于一项修正，从 %1 s 起它的过程可能不同：%2。</translation>
    </message>
    <message>
        <source>%1 The old files, with the entries that were committed, are kept in %2.</source>
        <translation>%1 旧文件连同已提交的条目保存在 %2。</translation>
    </message>
    <message>
        <source>%1 The old files stay as they are, and the run is not stored: %2.</source>
        <translation>%1 旧文件保持不变，这次运行不会保存：%2。</translation>
    </message>
    <message>
        <source>a file is locked</source>
        <translation>有文件被锁定</translation>
    </message>
    <message>
        <source>has all committed entries again</source>
        <translation>重新包含了所有已提交的条目</translation>
    </message>
    <message>
        <source>%1 was changed or deleted, so the run is no longer recorded. The databases are still written.</source>
        <translation>%1 已被修改或删除，因此不再记录此运行。数据库仍会写入。</translation>
    </message>
    <message>
        <source>cannot write entry %1 to leader_logs.db yet</source>
        <translation>暂时无法将条目 %1 写入 leader_logs.db</translation>
    </message>
    <message>
        <source>adds entry %1 to the simulated leader_logs.db</source>
        <translation>将条目 %1 加入模拟的 leader_logs.db</translation>
    </message>
    <message>
        <source>Time waits, because another program has locked %1. Write or revert the changes there, or close that program. The run then continues.</source>
        <translation>另一个程序锁定了 %1，时间因此暂停。请在该程序中写入或撤销更改，或关闭该程序，运行随后继续。</translation>
    </message>
    <message>
        <source>The files of the run cannot be written (%1). The run continues in memory, and returns to its files as soon as they work again.</source>
        <translation>无法写入此运行的文件（%1）。运行在内存中继续，文件恢复可用后会重新写入。</translation>
    </message>
    <message>
        <source>leader_logs.db has commits that the record of this run lacks, so a new run starts with the data that the servers had saved.</source>
        <translation>leader_logs.db 中有此运行的记录所缺少的提交，因此将用服务器已持久化的数据开始新的运行。</translation>
    </message>
    <message>
        <source>A new record begins. The earlier one, with any branches and bookmarks, is moved to %1.</source>
        <translation>新的记录开始了。之前的记录连同其分支和书签已移至 %1。</translation>
    </message>
    <message>
        <source>The last start in this folder was interrupted before anything was stored, so a new run begins.</source>
        <translation>上次在此文件夹中启动时被中断，尚未存储任何内容，因此开始一次新的运行。</translation>
    </message>
    <message>
        <source>The ports for clients stay closed, because %1</source>
        <translation>客户端端口保持关闭，因为%1</translation>
    </message>
</context>
<context>
    <name>flotilla::CheatSheet</name>
    <message>
        <source>Keys</source>
        <translation>快捷键</translation>
    </message>
    <message>
        <source>All keys</source>
        <translation>所有快捷键</translation>
    </message>
    <message>
        <source>Choose a server or client</source>
        <translation>选择服务器或客户端</translation>
    </message>
    <message>
        <source>Move to the nearest one</source>
        <translation>移到最近的一个</translation>
    </message>
    <message>
        <source>Choose a message</source>
        <translation>选择消息</translation>
    </message>
    <message>
        <source>Choose a link</source>
        <translation>选择链路</translation>
    </message>
    <message>
        <source>Crash, cut or deliver the selection</source>
        <translation>使所选对象崩溃、断开或送达</translation>
    </message>
    <message>
        <source>All actions for the selection</source>
        <translation>所选对象的所有操作</translation>
    </message>
    <message>
        <source>Clear the selection</source>
        <translation>清除选择</translation>
    </message>
    <message>
        <source>Commands of clients</source>
        <translation>客户端的命令</translation>
    </message>
    <message>
        <source>Send the typed text</source>
        <translation>发送输入的文本</translation>
    </message>
    <message>
        <source>Recall earlier commands</source>
        <translation>调出之前的命令</translation>
    </message>
    <message>
        <source>On the stage, after Tab</source>
        <translation>按 Tab 之后，在画面上</translation>
    </message>
</context>
<context>
    <name>flotilla::ChooserWords</name>
    <message>
        <source>Save as</source>
        <translation>保存为</translation>
    </message>
    <message>
        <source>Save</source>
        <translation>保存</translation>
    </message>
    <message>
        <source>%1 cannot be written: %2. Choose another place.</source>
        <translation>无法写入 %1：%2。请另选一个位置。</translation>
    </message>
    <message>
        <source>Saved to %1</source>
        <translation>已保存到 %1</translation>
    </message>
    <message>
        <source>Downloaded as %1</source>
        <translation>已下载为 %1</translation>
    </message>
    <message>
        <source>%1 belongs to a database. Choose another name.</source>
        <translation>%1 属于某个数据库。请另选名称。</translation>
    </message>
</context>
<context>
    <name>flotilla::ClaimModel</name>
    <message>
        <source>satisfied</source>
        <translation>满足</translation>
    </message>
    <message>
        <source>violated</source>
        <translation>被违反</translation>
    </message>
    <message>
        <source>not checked</source>
        <translation>未检查</translation>
    </message>
    <message>
        <source>on</source>
        <translation>开</translation>
    </message>
    <message>
        <source>off</source>
        <translation>关</translation>
    </message>
    <message>
        <source>off on some servers</source>
        <translation>在部分服务器上关闭</translation>
    </message>
</context>
<context>
    <name>flotilla::ClientPorts</name>
    <message>
        <source>%1 cannot accept more clients: %2</source>
        <translation>%1 无法再接受客户端：%2</translation>
    </message>
    <message>
        <source>it expects another server at this port</source>
        <translation>它在此端口期待的是另一台服务器</translation>
    </message>
    <message>
        <source>it sent a message that clients do not send</source>
        <translation>它发送了客户端不会发送的消息</translation>
    </message>
</context>
<context>
    <name>flotilla::Cluster</name>
    <message>
        <source>%1 is slow to read messages from %2: %3 MB are waiting. The run ends at more than %4 MB</source>
        <translation>%1 读取 %2 的消息太慢：有 %3 MB 在等待。超过 %4 MB 时运行将结束</translation>
    </message>
    <message>
        <source>Rows that are missing, because a snapshot has replaced their entries: %1.</source>
        <translation>因条目已被快照取代而缺失的行数：%1。</translation>
    </message>
    <message>
        <source>The next leader adds the committed entries of its log.</source>
        <translation>下一任领导者会补上其日志中已提交的条目。</translation>
    </message>
    <message>
        <source>The run no longer has the file %1. It was changed outside of Flotilla, so it is kept as %2.</source>
        <translation>本次运行不再包含文件 %1。它在 Flotilla 之外被修改过，因此保留为 %2。</translation>
    </message>
    <message>
        <source>%1 was deleted or moved. Flotilla has written it again.</source>
        <translation>%1 已被删除或移走。Flotilla 已重新写入该文件。</translation>
    </message>
    <message>
        <source>%1 was changed outside of Flotilla, which has written it again. The changed file is kept as %2.</source>
        <translation>%1 在 Flotilla 之外被修改，现已重新写入。被修改的文件保留为 %2。</translation>
    </message>
</context>
<context>
    <name>flotilla::ClusterCanvas</name>
    <message>
        <source>history</source>
        <translation>历史</translation>
    </message>
    <message>
        <source>Release: leave it here</source>
        <translation>松开：留在这里</translation>
    </message>
    <message>
        <source>Esc: put it back</source>
        <translation>Esc：放回原处</translation>
    </message>
    <message>
        <source>Arrow keys select</source>
        <translation>用方向键选择</translation>
    </message>
    <message>
        <source>{key:Return}: %1</source>
        <translation>{key:Return}：%1</translation>
    </message>
    <message>
        <source>Click: %1</source>
        <translation>点击：%1</translation>
    </message>
    <message>
        <source>Disk</source>
        <translation>磁盘</translation>
    </message>
    <message>
        <source>Click: go to that time</source>
        <translation>点击：转到该时间</translation>
    </message>
    <message>
        <source>Left and Right go from event to event</source>
        <translation>左右方向键逐个查看事件</translation>
    </message>
    <message>
        <source>Next event: %1</source>
        <translation>下一个事件：%1</translation>
    </message>
    <message>
        <source>Left and Right step</source>
        <translation>左右方向键单步</translation>
    </message>
    <message>
        <source>Acting here starts a branch</source>
        <translation>在此操作会开始新分支</translation>
    </message>
</context>
<context>
    <name>flotilla::CommandPalette</name>
    <message>
        <source>Show me</source>
        <translation>演示一下</translation>
    </message>
    <message>
        <source>Ask about Raft, or find a command</source>
        <translation>询问 Raft 的问题，或查找命令</translation>
    </message>
    <message>
        <source>Arrow keys choose a result, {key:Return} opens it</source>
        <translation>用方向键选择结果，按 {key:Return} 打开</translation>
    </message>
    <message>
        <source>Search results</source>
        <translation>搜索结果</translation>
    </message>
    <message>
        <source>Nothing was found. Try other words, or choose from all questions and commands:</source>
        <translation>没有找到结果。请换个说法，或从所有问题和命令中选择：</translation>
    </message>
    <message>
        <source>Open a run that shows this answer</source>
        <translation>打开一次演示这个解答的运行</translation>
    </message>
    <message>
        <source>Answer</source>
        <translation>解答</translation>
    </message>
    <message>
        <source>Manual › %1</source>
        <translation>手册 › %1</translation>
    </message>
    <message>
        <source>Closest answers:</source>
        <translation>最接近的解答：</translation>
    </message>
</context>
<context>
    <name>flotilla::Commands</name>
    <message>
        <source>not now</source>
        <translation>当前不可用</translation>
    </message>
    <message>
        <source>select a message</source>
        <translation>请选中一条消息</translation>
    </message>
    <message>
        <source>select a link</source>
        <translation>请选中一条链路</translation>
    </message>
    <message>
        <source>select a server</source>
        <translation>请选中一台服务器</translation>
    </message>
    <message>
        <source>leave the exercise first</source>
        <translation>请先退出练习</translation>
    </message>
    <message>
        <source>{Step} or {key:Shift+}click plays only one event</source>
        <translation>{Step} 或 {key:Shift+}点击只播放一个事件</translation>
    </message>
</context>
<context>
    <name>flotilla::ComparisonView</name>
    <message>
        <source>Histograms of the longest wait</source>
        <translation>最长等待的直方图</translation>
    </message>
    <message>
        <source>This branch lacks your later actions.</source>
        <translation>此分支缺少你后来的操作。</translation>
    </message>
    <message>
        <source>Close</source>
        <translation>关闭</translation>
    </message>
    <message>
        <source>1,000 runs each, from %1 to %2 s.</source>
        <translation>各 1,000 次运行，从 %1 到 %2 秒。</translation>
    </message>
    <message>
        <source>%3 runs so far, from %1 to %2 s.</source>
        <translation>目前 %3 次运行，从 %1 到 %2 秒。</translation>
    </message>
    <message>
        <source>Longest wait, parent</source>
        <translation>最长等待，父分支</translation>
    </message>
    <message>
        <source>Longest wait, here</source>
        <translation>最长等待，此分支</translation>
    </message>
    <message>
        <source>Histograms of the answered commands</source>
        <translation>得到回复的命令数的直方图</translation>
    </message>
    <message>
        <source>“%1” against its parent “%2”</source>
        <translation>“%1”与其父分支“%2”相比</translation>
    </message>
    <message>
        <source>Answered commands, parent</source>
        <translation>得到回复的命令，父分支</translation>
    </message>
    <message>
        <source>Answered commands, here</source>
        <translation>得到回复的命令，此分支</translation>
    </message>
    <message>
        <source>%1 of %2 still waited at %3 s, half of them for at least %4</source>
        <translation>%2 次中有 %1 次到 %3 s 仍在等待，其中一半已等待至少 %4</translation>
    </message>
</context>
<context>
    <name>flotilla::ComputerWords</name>
    <message>
        <source>Saved row %1 of %2</source>
        <translation>已写入 %2 的第 %1 行</translation>
    </message>
    <message>
        <source>Saved rows %1 to %2 of %3</source>
        <translation>已写入 %3 的第 %1 至 %2 行</translation>
    </message>
    <message>
        <source>Received %1 bytes over TCP, :%2 → :%3</source>
        <translation>通过 TCP 收到 %1 字节，:%2 → :%3</translation>
    </message>
    <message>
        <source>Handled by the thread %1</source>
        <translation>由线程 %1 处理</translation>
    </message>
    <message>
        <source>Handled by the thread %1 (id %2)</source>
        <translation>由线程 %1（id %2）处理</translation>
    </message>
    <message>
        <source>Saved term and vote in %1</source>
        <translation>已将任期和投票持久化到 %1</translation>
    </message>
    <message>
        <source>On this computer</source>
        <translation>在这台电脑上</translation>
    </message>
</context>
<context>
    <name>flotilla::CutTool</name>
    <message>
        <source>Partition the cluster</source>
        <translation>将集群分区</translation>
    </message>
    <message>
        <source>The line has all servers on one side.</source>
        <translation>所有服务器都在线的同一侧。</translation>
    </message>
    <message>
        <source>Release the mouse to cut the links; Esc cancels</source>
        <translation>松开鼠标即断开链路；Esc 取消</translation>
    </message>
    <message>
        <source>Cut here</source>
        <translation>在此断开</translation>
    </message>
    <message>
        <source>Cancel</source>
        <translation>取消</translation>
    </message>
    <message>
        <source>Click the line or press {key:Return} to cut there, or draw another line. ← → turn it</source>
        <translation>点击这条线或按 {key:Return} 在此断开，也可以另画一条线。← → 转动它</translation>
    </message>
    <message>
        <source>Tap the line to cut there, or draw another line</source>
        <translation>轻点这条线即可在此切断，或另画一条线</translation>
    </message>
</context>
<context>
    <name>flotilla::DiagnosisView</name>
    <message>
        <source>Findings</source>
        <translation>检查结果</translation>
    </message>
    <message>
        <source>The test failed.</source>
        <translation>测试失败。</translation>
    </message>
    <message>
        <source>The test passed.</source>
        <translation>测试通过。</translation>
    </message>
    <message>
        <source>No broken rule was found.</source>
        <translation>未发现被违反的规则。</translation>
    </message>
    <message>
        <source>%1 times</source>
        <translation>%1 次</translation>
    </message>
    <message>
        <source>Events before it</source>
        <translation>此前的事件</translation>
    </message>
    <message>
        <source>How it ended</source>
        <translation>结束时的情况</translation>
    </message>
    <message>
        <source>Output of the test</source>
        <translation>测试的输出</translation>
    </message>
    <message>
        <source>The last exchanges</source>
        <translation>最后的消息往来</translation>
    </message>
    <message>
        <source>Also found</source>
        <translation>其他发现</translation>
    </message>
    <message>
        <source>Not checked, or only in part</source>
        <translation>未检查，或只检查了一部分</translation>
    </message>
</context>
<context>
    <name>flotilla::DiagramControl</name>
    <message>
        <source>There is no run to copy.</source>
        <translation>没有可复制的运行。</translation>
    </message>
    <message>
        <source>Folded: %1</source>
        <translation>已折叠：%1</translation>
    </message>
    <message>
        <source>%1 → %2: %3. Sent at %4, arrived after %5.</source>
        <translation>%1 → %2：%3。发送于 %4，%5 后送达。</translation>
    </message>
    <message>
        <source>%1 → %2: %3. Sent at %4, dropped after %5.</source>
        <translation>%1 → %2：%3。发送于 %4，%5 后被丢弃。</translation>
    </message>
    <message>
        <source>%1 → %2: %3. Sent at %4, in flight for %5.</source>
        <translation>%1 → %2：%3。发送于 %4，已传输 %5。</translation>
    </message>
    <message>
        <source>Messages over time. Left and Right go from event to event. Tab selects a server or client, {key:PgDown} and {key:PgUp} a message in flight. {key:Return} crashes or restarts a server, or delivers a message; {key:Menu} opens a menu.</source>
        <translation>消息时序图。左右方向键逐个查看事件。Tab 选择服务器或客户端，{key:PgDown} 和 {key:PgUp} 选择传输中的消息。{key:Return} 让服务器崩溃或重启，或送达消息；{key:Menu} 打开菜单。</translation>
    </message>
</context>
<context>
    <name>flotilla::DiskCommands</name>
    <message>
        <source>select a server</source>
        <translation>请选择一台服务器</translation>
    </message>
    <message>
        <source>its file is gone</source>
        <translation>它的文件已丢失</translation>
    </message>
    <message>
        <source>its file has no entries</source>
        <translation>它的文件里没有条目</translation>
    </message>
    <message>
        <source>Disk of %1</source>
        <translation>%1 的磁盘</translation>
    </message>
</context>
<context>
    <name>flotilla::DiskDelayDialog</name>
    <message>
        <source>Each &amp;save takes</source>
        <translation>每次持久化耗时(&amp;S)</translation>
    </message>
    <message>
        <source>Delay of each save, in milliseconds</source>
        <translation>每次持久化的延迟，单位为毫秒</translation>
    </message>
    <message>
        <source>The server &amp;handles nothing while it saves</source>
        <translation>服务器在持久化期间不处理任何事件(&amp;H)</translation>
    </message>
</context>
<context>
    <name>flotilla::DiskFile</name>
    <message>
        <source>%1 is missing. It was created when the run began. If it was moved, put it back; otherwise create a new cluster.</source>
        <translation>缺少 %1。它在运行开始时创建。若被移走，请放回；否则请新建集群。</translation>
    </message>
    <message>
        <source>%1 cannot be read: %2. Restore a good copy, or create a new cluster; it gets a new folder.</source>
        <translation>无法读取 %1：%2。请恢复完好的副本，或新建集群；新集群使用新的文件夹。</translation>
    </message>
    <message>
        <source>%1 is locked by another program%2. Close the file there. This panel then shows it again.</source>
        <translation>%1 被另一个程序锁定%2。请在那里关闭该文件，之后此面板会再次显示它。</translation>
    </message>
    <message>
        <source>%1 cannot be read: the disk reports an error%2. Check the disk, or create a new cluster on another disk.</source>
        <translation>无法读取 %1：磁盘报告错误%2。请检查磁盘，或在另一块磁盘上新建集群。</translation>
    </message>
    <message>
        <source>%1 cannot be opened%2. Check the permissions of the file and its folder, and that %1 is not a folder.</source>
        <translation>无法打开 %1%2。请检查该文件及其文件夹的权限，并确认 %1 不是文件夹。</translation>
    </message>
    <message>
        <source>it is damaged</source>
        <translation>它已损坏</translation>
    </message>
    <message>
        <source>it is not an SQLite file, or it is damaged</source>
        <translation>它不是 SQLite 文件，或已损坏</translation>
    </message>
    <message>
        <source>SQLite reports an error</source>
        <translation>SQLite 报告错误</translation>
    </message>
</context>
<context>
    <name>flotilla::DiskPanel</name>
    <message>
        <source>File to show</source>
        <translation>要显示的文件</translation>
    </message>
    <message>
        <source>The path of the file</source>
        <translation>文件的路径</translation>
    </message>
    <message>
        <source>Copy the path of the file, or open its folder</source>
        <translation>复制文件的路径，或打开它的文件夹</translation>
    </message>
    <message>
        <source>Rows of the file, newest first</source>
        <translation>文件的各行，最新的在前</translation>
    </message>
    <message>
        <source>&amp;Copy path</source>
        <translation>复制路径(&amp;C)</translation>
    </message>
    <message>
        <source>Copy the path of the file to the clipboard</source>
        <translation>把文件的路径复制到剪贴板</translation>
    </message>
    <message>
        <source>&amp;Open folder</source>
        <translation>打开文件夹(&amp;O)</translation>
    </message>
    <message>
        <source>Open the data folder of the run in the file manager</source>
        <translation>在文件管理器中打开运行的数据文件夹</translation>
    </message>
    <message>
        <source>No run is open, so there are no files.</source>
        <translation>没有打开的运行，所以没有文件。</translation>
    </message>
    <message>
        <source>Choose a file: the committed entries, or the data that a server keeps after a crash
%1</source>
        <translation>选择文件：已提交的条目，或一台服务器崩溃后仍保留的数据
%1</translation>
    </message>
    <message>
        <source>Rows of %1, newest first</source>
        <translation>%1 的各行，最新的在前</translation>
    </message>
    <message>
        <source>No file manager could be started for the folder %1. Copy its path and open it yourself.</source>
        <translation>无法为文件夹 %1 启动文件管理器。请复制路径并自行打开。</translation>
    </message>
    <message>
        <source>No entry is committed yet. Leaders write committed entries to this file.</source>
        <translation>还没有条目被提交。领导者把已提交的条目写入此文件。</translation>
    </message>
    <message>
        <source>The log of %1 is empty. A server writes each entry to this file before it replies.</source>
        <translation>%1 的日志是空的。服务器在回复之前把每个条目写入此文件。</translation>
    </message>
    <message>
        <source>At that time the file was still empty.</source>
        <translation>那时文件还是空的。</translation>
    </message>
    <message>
        <source>The files have the current data only. These rows come from the recording of the time that you are viewing.</source>
        <translation>文件只有当前的数据。这些行来自你正在查看的时刻的记录。</translation>
    </message>
    <message>
        <source>from the recording, not from the file</source>
        <translation>来自记录，而非文件</translation>
    </message>
    <message>
        <source>currentTerm %1 · votedFor %2 · from the recording, not from the file</source>
        <translation>currentTerm %1 · votedFor %2 · 来自记录，而非文件</translation>
    </message>
    <message>
        <source>none</source>
        <translation>无</translation>
    </message>
    <message>
        <source>currentTerm %1 · votedFor %2 · schema %3</source>
        <translation>currentTerm %1 · votedFor %2 · 模式 %3</translation>
    </message>
    <message>
        <source>✗ cannot be read</source>
        <translation>✗ 无法读取</translation>
    </message>
    <message>
        <source>There are no rows yet.</source>
        <translation>还没有行。</translation>
    </message>
    <message>
        <source>Simulated servers have no files. The file of a real server would have these rows.</source>
        <translation>模拟的服务器没有文件。真实服务器的文件会有这些行。</translation>
    </message>
    <message>
        <source>simulated, not in a file</source>
        <translation>模拟，不在文件中</translation>
    </message>
    <message>
        <source>currentTerm %1 · votedFor %2 · simulated, not in a file</source>
        <translation>currentTerm %1 · votedFor %2 · 模拟，不在文件中</translation>
    </message>
    <message>
        <source>The servers of this run have no SQLite files.</source>
        <translation>本次运行的服务器没有 SQLite 文件。</translation>
    </message>
    <message>
        <source>Folder</source>
        <translation>文件夹</translation>
    </message>
    <message>
        <source>table commits, read from the file</source>
        <translation>表 commits，读取自文件</translation>
    </message>
    <message>
        <source>The branch “%1” has 1 row that this file lacks.</source>
        <translation>分支“%1”有 1 行是此文件所没有的。</translation>
    </message>
    <message>
        <source>The branch “%1” has %2 rows that this file lacks.</source>
        <translation>分支“%1”有 %2 行是此文件所没有的。</translation>
    </message>
    <message>
        <source>Row %1 also has %2</source>
        <translation>第 %1 行还有 %2</translation>
    </message>
</context>
<context>
    <name>flotilla::DiskTable</name>
    <message>
        <source>(not in the file)</source>
        <translation>（不在文件中）</translation>
    </message>
    <message>
        <source>(no-op)</source>
        <translation>（no-op）</translation>
    </message>
    <message>
        <source>Time of the commit in seconds of virtual time (microseconds in the file)</source>
        <translation>提交时间，以虚拟时间的秒计（文件中为微秒）</translation>
    </message>
    <message>
        <source>its table “%1” is missing or has other columns</source>
        <translation>表“%1”缺失，或列不同</translation>
    </message>
    <message>
        <source>(change of members)</source>
        <translation>（成员变更）</translation>
    </message>
</context>
<context>
    <name>flotilla::EtcdBackend</name>
    <message>
        <source>etcd members can be started on Linux and macOS only, because Windows cannot pause them. You can watch a cluster that runs elsewhere.</source>
        <translation>etcd 成员只能在 Linux 和 macOS 上启动，因为 Windows 无法暂停它们。你可以观察在别处运行的集群。</translation>
    </message>
    <message>
        <source>A message was not understood. It was passed on, but is not shown: %1</source>
        <translation>有一条消息无法解析。它已被转发，但不会显示：%1</translation>
    </message>
    <message>
        <source>etcd stores keys and values. Write x=1, put x 1 or get x.</source>
        <translation>etcd 存储键和值。请输入 x=1、put x 1 或 get x。</translation>
    </message>
    <message>
        <source>This is not possible with etcd: %1.</source>
        <translation>etcd 无法执行此操作：%1。</translation>
    </message>
    <message>
        <source>This message has reached its receiver already. Choose one that is still on its way.</source>
        <translation>这条消息已到达接收方。请选择仍在途中的消息。</translation>
    </message>
    <message>
        <source>(The members are paused. Press Play or Step to get a reply.)</source>
        <translation>（成员已暂停。按“播放”或“单步”以获得回复。）</translation>
    </message>
    <message>
        <source>%1 cannot be written: %2. Choose another place.</source>
        <translation>无法写入 %1：%2。请另选一个位置。</translation>
    </message>
    <message>
        <source>The members run for one heartbeat interval</source>
        <translation>各成员运行一个心跳间隔</translation>
    </message>
    <message>
        <source>%1 has ended: %2</source>
        <translation>%1 已退出：%2</translation>
    </message>
    <message>
        <source>There is no program “%1”. Install etcd with “apt install etcd-server” (Debian, Ubuntu) or “brew install etcd” (macOS), or %2.</source>
        <translation>找不到程序“%1”。请用“apt install etcd-server”（Debian、Ubuntu）或“brew install etcd”（macOS）安装 etcd，或%2。</translation>
    </message>
    <message>
        <source>choose its file above</source>
        <translation>在上方选择它的文件</translation>
    </message>
    <message>
        <source>choose its file in File &gt; New etcd cluster</source>
        <translation>在“文件 &gt; 新建 etcd 集群”中选择它的文件</translation>
    </message>
</context>
<context>
    <name>flotilla::EtcdCommands</name>
    <message>
        <source>go to live first</source>
        <translation>请先转到实时</translation>
    </message>
    <message>
        <source>select a message or a link</source>
        <translation>请选择消息或链路</translation>
    </message>
    <message>
        <source>keep a mark first</source>
        <translation>请先保存标记</translation>
    </message>
</context>
<context>
    <name>flotilla::EtcdDialog</name>
    <message>
        <source>Choose…</source>
        <translation>选择…</translation>
    </message>
    <message>
        <source>Choose: %1</source>
        <translation>选择：%1</translation>
    </message>
    <message>
        <source>All files (*)</source>
        <translation>所有文件 (*)</translation>
    </message>
    <message>
        <source>New etcd cluster</source>
        <translation>新建 etcd 集群</translation>
    </message>
    <message>
        <source>Flotilla starts unmodified etcd members on this computer and shows their Raft messages. Every run is different. You can look at any earlier time, but continue only from marks that you keep.</source>
        <translation>Flotilla 在这台电脑上启动未经修改的 etcd 成员，并显示它们的 Raft 消息。每次运行都不同。你可以查看之前的任何时刻，但只能从保存的标记继续。</translation>
    </message>
    <message>
        <source>Members</source>
        <translation>成员</translation>
    </message>
    <message>
        <source>Heartbeat interval</source>
        <translation>心跳间隔</translation>
    </message>
    <message>
        <source>Election timeout</source>
        <translation>选举超时</translation>
    </message>
    <message>
        <source>Delay of each message</source>
        <translation>每条消息的延迟</translation>
    </message>
    <message>
        <source>Pre-vote</source>
        <translation>预投票</translation>
    </message>
    <message>
        <source>Program</source>
        <translation>程序</translation>
    </message>
    <message>
        <source>Keep the data in</source>
        <translation>数据保存到</translation>
    </message>
    <message>
        <source>deleted with the cluster</source>
        <translation>随集群一起删除</translation>
    </message>
    <message>
        <source>Start members</source>
        <translation>启动成员</translation>
    </message>
    <message>
        <source>Watch an etcd cluster</source>
        <translation>观察 etcd 集群</translation>
    </message>
    <message>
        <source>Addresses</source>
        <translation>地址</translation>
    </message>
    <message>
        <source>optional</source>
        <translation>可选</translation>
    </message>
    <message>
        <source>CA certificate</source>
        <translation>CA 证书</translation>
    </message>
    <message>
        <source>Client certificate</source>
        <translation>客户端证书</translation>
    </message>
    <message>
        <source>Client key</source>
        <translation>客户端密钥</translation>
    </message>
    <message>
        <source>Watch these addresses</source>
        <translation>观察这些地址</translation>
    </message>
    <message>
        <source>etcd&apos;s own default is on since version 3.5</source>
        <translation>etcd 自 3.5 版起默认启用</translation>
    </message>
    <message>
        <source>Enter the client address of each member. After you confirm, Flotilla sends one status request per second (GET /debug/vars) to each address, and asks one for the list of members. It changes nothing.</source>
        <translation>请输入每个成员的客户端地址。确认后，Flotilla 每秒向每个地址发送一个状态请求（GET /debug/vars），并向其中一个询问成员列表。它不会更改任何内容。</translation>
    </message>
</context>
<context>
    <name>flotilla::EtcdTerminal</name>
    <message>
        <source>Write one of these, with &quot;quotes&quot; around a text with spaces:</source>
        <translation>请输入以下命令之一，含空格的文本要加&quot;引号&quot;：</translation>
    </message>
    <message>
        <source>(%1 keys in all)</source>
        <translation>（共 %1 个键）</translation>
    </message>
    <message>
        <source>(no such key)</source>
        <translation>（没有这个键）</translation>
    </message>
    <message>
        <source>%1 deleted</source>
        <translation>已删除 %1 个</translation>
    </message>
    <message>
        <source>lease %1 expires in %2 s</source>
        <translation>租约 %1 将在 %2 秒后到期</translation>
    </message>
    <message>
        <source>lease %1 has expired</source>
        <translation>租约 %1 已到期</translation>
    </message>
    <message>
        <source>(no lease)</source>
        <translation>（没有租约）</translation>
    </message>
    <message>
        <source>Error: %1</source>
        <translation>错误：%1</translation>
    </message>
    <message>
        <source>Watching %1 until you type unwatch</source>
        <translation>正在监视 %1，输入 unwatch 结束</translation>
    </message>
    <message>
        <source>The watch of %1 has ended</source>
        <translation>对 %1 的监视已结束</translation>
    </message>
</context>
<context>
    <name>flotilla::ExtensionRows</name>
    <message>
        <source>Check &amp;quorum</source>
        <translation>多数派检查(&amp;Q)</translation>
    </message>
    <message>
        <source>Before an election, a server asks the others whether it could win</source>
        <translation>选举之前，服务器先询问其他服务器自己能否获胜</translation>
    </message>
    <message>
        <source>A leader steps down if no majority answers it</source>
        <translation>如果没有多数派回复，领导者就退位</translation>
    </message>
    <message>
        <source>How a leader answers a get</source>
        <translation>领导者如何回复 get</translation>
    </message>
    <message>
        <source>What a leader does before it answers a client&apos;s get</source>
        <translation>领导者回复客户端的 get 之前要做什么</translation>
    </message>
    <message>
        <source>through the log</source>
        <translation>经过日志</translation>
    </message>
    <message>
        <source>after a heartbeat</source>
        <translation>在一次心跳之后</translation>
    </message>
    <message>
        <source>by lease</source>
        <translation>凭租约</translation>
    </message>
    <message>
        <source>Elections</source>
        <translation>选举</translation>
    </message>
    <message>
        <source>&amp;Reads</source>
        <translation>读取(&amp;R)</translation>
    </message>
    <message>
        <source>Entries between two snapshots</source>
        <translation>两次快照之间的条目数</translation>
    </message>
    <message>
        <source>After so many applied entries, a server replaces them by a snapshot of its state</source>
        <translation>应用这么多条目之后，服务器用状态快照取代它们</translation>
    </message>
    <message>
        <source>never</source>
        <translation>从不</translation>
    </message>
    <message>
        <source> entries</source>
        <translation> 个条目</translation>
    </message>
    <message>
        <source>Snapshot &amp;after</source>
        <translation>快照间隔(&amp;A)</translation>
    </message>
    <message>
        <source>&amp;Pre-vote</source>
        <translation>预投票(&amp;P)</translation>
    </message>
    <message>
        <source> entry</source>
        <translation> 个条目</translation>
    </message>
</context>
<context>
    <name>flotilla::FeedPanel</name>
    <message>
        <source>No step has this text.</source>
        <translation>没有步骤包含此文本。</translation>
    </message>
    <message>
        <source>Searching: %1 so far</source>
        <translation>正在搜索：已找到 %1 个</translation>
    </message>
    <message>
        <source>%1 of %2 steps</source>
        <translation>%2 步中的 %1 步</translation>
    </message>
    <message>
        <source>Every event</source>
        <translation>所有事件</translation>
    </message>
    <message>
        <source>List the single events and the next ones, in place of the steps</source>
        <translation>不列出步骤，而是列出单个事件和即将发生的事件</translation>
    </message>
    <message>
        <source>Events, newest first</source>
        <translation>事件，最新的在前</translation>
    </message>
    <message>
        <source>Show only the rows with this text</source>
        <translation>只显示含有此文字的行</translation>
    </message>
    <message>
        <source>Find…</source>
        <translation>查找…</translation>
    </message>
    <message>
        <source>Show only events of this kind</source>
        <translation>只显示此类事件</translation>
    </message>
    <message>
        <source>Everything</source>
        <translation>全部</translation>
    </message>
    <message>
        <source>Elections</source>
        <translation>选举</translation>
    </message>
    <message>
        <source>Logs</source>
        <translation>日志</translation>
    </message>
    <message>
        <source>Clients</source>
        <translation>客户端</translation>
    </message>
    <message>
        <source>Network</source>
        <translation>网络</translation>
    </message>
    <message>
        <source>Actions, faults</source>
        <translation>操作、故障</translation>
    </message>
    <message>
        <source>Show only events of this server or client</source>
        <translation>只显示这台服务器或客户端的事件</translation>
    </message>
    <message>
        <source>Show all</source>
        <translation>显示全部</translation>
    </message>
    <message>
        <source>Clear all filters</source>
        <translation>清除所有筛选</translation>
    </message>
    <message>
        <source>Clear all filters and show all events</source>
        <translation>清除所有筛选，显示所有事件</translation>
    </message>
    <message>
        <source>No event matches this filter.</source>
        <translation>没有符合此筛选的事件。</translation>
    </message>
    <message>
        <source>All</source>
        <translation>全部</translation>
    </message>
    <message>
        <source>%1 of %2 lines</source>
        <translation>%2 行中的 %1 行</translation>
    </message>
    <message>
        <source>%1 of the last %2 lines</source>
        <translation>最近 %2 行中的 %1 行</translation>
    </message>
</context>
<context>
    <name>flotilla::Figure</name>
    <message>
        <source>%1 #%2 from %3 to %4</source>
        <translation>%1 #%2，从 %3 到 %4</translation>
    </message>
    <message>
        <source>Link %1 – %2</source>
        <translation>链路 %1 – %2</translation>
    </message>
</context>
<context>
    <name>flotilla::FigureBox</name>
    <message>
        <source>“%1” is not a number. Type one such as 5.</source>
        <translation>“%1”不是数字。请输入数字，例如 5。</translation>
    </message>
    <message>
        <source>“%1” is out of range. Type a value from %2 to %3.</source>
        <translation>“%1”超出范围。请输入 %2 到 %3 之间的值。</translation>
    </message>
    <message>
        <source>“%1” is too precise for this field. Round it to %2.</source>
        <translation>“%1”超出了此输入框的精度。请改为 %2。</translation>
    </message>
</context>
<context>
    <name>flotilla::FileCommands</name>
    <message>
        <source>PNG, %1× (*.png)</source>
        <translation>PNG，%1 倍 (*.png)</translation>
    </message>
    <message>
        <source>SVG, sharp at every size (*.svg)</source>
        <translation>SVG，任何大小都清晰 (*.svg)</translation>
    </message>
    <message>
        <source>PDF, one page (*.pdf)</source>
        <translation>PDF，一页 (*.pdf)</translation>
    </message>
    <message>
        <source>Open a scenario, a saved run or a trace</source>
        <translation>打开场景、已保存的运行或跟踪文件</translation>
    </message>
    <message>
        <source>All files (*)</source>
        <translation>所有文件 (*)</translation>
    </message>
    <message>
        <source>Reading %1</source>
        <translation>正在读取 %1</translation>
    </message>
    <message>
        <source>Save the run</source>
        <translation>保存运行</translation>
    </message>
    <message>
        <source>Writing %1</source>
        <translation>正在写入 %1</translation>
    </message>
    <message>
        <source>GIF animation (*.gif)</source>
        <translation>GIF 动画 (*.gif)</translation>
    </message>
    <message>
        <source>Choose an empty folder for the frames</source>
        <translation>为各帧选择一个空文件夹</translation>
    </message>
    <message>
        <source>Open a &amp;built-in scenario</source>
        <translation>打开内置场景(&amp;B)</translation>
    </message>
    <message>
        <source>Run</source>
        <translation>运行</translation>
    </message>
    <message>
        <source>%1 is missing. If it was moved, open it from its new folder.</source>
        <translation>找不到 %1。如果它被移动过，请从新的文件夹打开。</translation>
    </message>
    <message>
        <source>A trace contains events but no actions, so it cannot be saved as a scenario. The trace file itself is the record.</source>
        <translation>跟踪文件包含事件但不包含操作，因此无法保存为场景。跟踪文件本身就是记录。</translation>
    </message>
    <message>
        <source>This run is not on the disk</source>
        <translation>此运行不在磁盘上</translation>
    </message>
    <message>
        <source>The run is only in memory, because its files could not be written. If you close the window now, it is lost.</source>
        <translation>此运行只在内存中，因为无法写入它的文件。如果现在关闭窗口，它就会丢失。</translation>
    </message>
    <message>
        <source>You dropped %1 files, but the window shows one run. Drop one scenario or trace.</source>
        <translation>你拖入了 %1 个文件，而窗口只显示一次运行。请拖入一个场景或跟踪文件。</translation>
    </message>
    <message>
        <source>Scenario: your actions, can be played again (*.flotilla)</source>
        <translation>场景：你的操作，可以重放 (*.flotilla)</translation>
    </message>
    <message>
        <source>Trace: all events (*.ndjson)</source>
        <translation>跟踪文件：所有事件 (*.ndjson)</translation>
    </message>
    <message>
        <source>Export picture</source>
        <translation>导出图片</translation>
    </message>
    <message>
        <source>The picture is copied to the clipboard.</source>
        <translation>图片已复制到剪贴板。</translation>
    </message>
    <message>
        <source>Export animation</source>
        <translation>导出动画</translation>
    </message>
    <message>
        <source>Scenarios, runs, traces and assignments (*.flotilla *.ndjson *.raft *.assignment *leader_logs.db)</source>
        <translation>场景、运行、跟踪文件和作业 (*.flotilla *.ndjson *.raft *.assignment *leader_logs.db)</translation>
    </message>
    <message>
        <source>Open an assignment</source>
        <translation>打开作业</translation>
    </message>
    <message>
        <source>Assignments (*.assignment)</source>
        <translation>作业 (*.assignment)</translation>
    </message>
    <message>
        <source>The Mermaid diagram is copied to the clipboard.</source>
        <translation>Mermaid 图已复制到剪贴板。</translation>
    </message>
    <message>
        <source>Another server takes over</source>
        <translation>另一台服务器接任</translation>
    </message>
    <message>
        <source>A partition</source>
        <translation>网络分区</translation>
    </message>
    <message>
        <source>A split vote</source>
        <translation>选票瓜分</translation>
    </message>
    <message>
        <source>A network that drops messages</source>
        <translation>会丢弃消息的网络</translation>
    </message>
    <message>
        <source>Figure 7: logs are repaired</source>
        <translation>图 7：修复日志</translation>
    </message>
    <message>
        <source>Figure 8 (d): an entry on a majority is lost</source>
        <translation>图 8 (d)：已在多数派上的条目丢失</translation>
    </message>
    <message>
        <source>Across a continent, with one server down</source>
        <translation>跨越大陆，一台服务器宕机</translation>
    </message>
    <message>
        <source>Across a continent, with two servers down</source>
        <translation>跨越大陆，两台服务器宕机</translation>
    </message>
    <message>
        <source>Walkthrough of Raft</source>
        <translation>Raft 全程演示</translation>
    </message>
    <message>
        <source>Figure 8 (e): an entry on a majority is committed</source>
        <translation>图 8 (e)：多数派上的条目被提交</translation>
    </message>
    <message>
        <source>An etcd run ends with the window, and cannot be continued. Save its trace to look at it again.</source>
        <translation>etcd 运行会随窗口关闭而结束，无法继续。保存跟踪文件后可以再次查看。</translation>
    </message>
    <message>
        <source>A trace has no bookmarks.</source>
        <translation>跟踪文件不含书签。</translation>
    </message>
    <message>
        <source>The earlier file had text that the new one lacks. It is kept as %1.</source>
        <translation>原文件含有新文件中没有的文字，已保留为 %1。</translation>
    </message>
    <message>
        <source>%1 is still being written.</source>
        <translation>%1 仍在写入中。</translation>
    </message>
    <message>
        <source>Your last changes are not stored: %1. If you close the window now, they are lost. To keep them, cancel and free some space.</source>
        <translation>你最近的更改没有存储：%1。如果现在关闭窗口，这些更改将丢失。要保留它们，请取消并腾出空间。</translation>
    </message>
    <message>
        <source>An export is under way</source>
        <translation>正在导出</translation>
    </message>
    <message>
        <source>%1 is still being written. If you close the window now, the export is cancelled.</source>
        <translation>%1 仍在写入。如果现在关闭窗口，导出将被取消。</translation>
    </message>
    <message>
        <source>Close anyway</source>
        <translation>仍然关闭</translation>
    </message>
    <message>
        <source>Keep writing</source>
        <translation>继续写入</translation>
    </message>
</context>
<context>
    <name>flotilla::FilmDialog</name>
    <message>
        <source>Export an animation</source>
        <translation>导出动画</translation>
    </message>
    <message>
        <source>&amp;From</source>
        <translation>从(&amp;F)</translation>
    </message>
    <message>
        <source>Start time</source>
        <translation>开始时间</translation>
    </message>
    <message>
        <source>to</source>
        <translation>到</translation>
    </message>
    <message>
        <source>End time</source>
        <translation>结束时间</translation>
    </message>
    <message>
        <source>&amp;Size</source>
        <translation>尺寸(&amp;S)</translation>
    </message>
    <message>
        <source>Width in pixels</source>
        <translation>宽度（像素）</translation>
    </message>
    <message>
        <source> px</source>
        <translation> 像素</translation>
    </message>
    <message>
        <source>×</source>
        <translation>×</translation>
    </message>
    <message>
        <source>Height in pixels</source>
        <translation>高度（像素）</translation>
    </message>
    <message>
        <source>S&amp;peed</source>
        <translation>速度(&amp;P)</translation>
    </message>
    <message>
        <source>Virtual seconds per second of the animation</source>
        <translation>动画每秒对应的虚拟秒数</translation>
    </message>
    <message>
        <source>Fra&amp;mes per second</source>
        <translation>每秒帧数(&amp;M)</translation>
    </message>
    <message>
        <source>Frames per second</source>
        <translation>每秒帧数</translation>
    </message>
    <message>
        <source>Form&amp;at</source>
        <translation>格式(&amp;A)</translation>
    </message>
    <message>
        <source>Format of the export</source>
        <translation>导出格式</translation>
    </message>
    <message>
        <source>GIF animation, one file</source>
        <translation>GIF 动画，一个文件</translation>
    </message>
    <message>
        <source>PNG frames, a folder</source>
        <translation>PNG 帧，一个文件夹</translation>
    </message>
    <message>
        <source>Export…</source>
        <translation>导出…</translation>
    </message>
    <message>
        <source>%1 frames, plays for %2 s</source>
        <translation>%1 帧，播放 %2 秒</translation>
    </message>
    <message>
        <source>Only one frame: choose a longer time range, or let the run continue first</source>
        <translation>只有一帧：请选择更长的时间范围，或先让运行继续</translation>
    </message>
    <message>
        <source>automatic</source>
        <translation>自动</translation>
    </message>
</context>
<context>
    <name>flotilla::FinderBar</name>
    <message>
        <source>Search for a violation</source>
        <translation>搜索反例</translation>
    </message>
    <message>
        <source>Searching</source>
        <translation>正在搜索</translation>
    </message>
    <message>
        <source>Show this run</source>
        <translation>展示这次运行</translation>
    </message>
    <message>
        <source>Stop shortening the run and show it</source>
        <translation>停止缩短运行并展示它</translation>
    </message>
    <message>
        <source>Cancel</source>
        <translation>取消</translation>
    </message>
    <message>
        <source>Stop searching and keep the current run</source>
        <translation>停止搜索，保留当前的运行</translation>
    </message>
    <message>
        <source>Replay</source>
        <translation>重放</translation>
    </message>
    <message>
        <source>Show the violation again in slow motion</source>
        <translation>以慢动作重放这个反例</translation>
    </message>
    <message>
        <source>Find another run</source>
        <translation>搜索另一个反例</translation>
    </message>
    <message>
        <source>Continue with runs that have not been tried yet</source>
        <translation>继续尝试尚未试过的运行</translation>
    </message>
    <message>
        <source>Options</source>
        <translation>选项</translation>
    </message>
    <message>
        <source>Search options</source>
        <translation>搜索选项</translation>
    </message>
    <message>
        <source>Choose the start of the runs and the number of faults</source>
        <translation>选择运行的起点和故障的数量</translation>
    </message>
    <message>
        <source>Close this bar</source>
        <translation>关闭此栏</translation>
    </message>
    <message>
        <source>Close</source>
        <translation>关闭</translation>
    </message>
    <message>
        <source>Start of each run</source>
        <translation>每次运行的起点</translation>
    </message>
    <message>
        <source>&amp;New cluster, random timing</source>
        <translation>新集群，时间参数随机(&amp;N)</translation>
    </message>
    <message>
        <source>&amp;Current state of the servers</source>
        <translation>服务器的当前状态(&amp;C)</translation>
    </message>
    <message>
        <source>Faults in each run</source>
        <translation>每次运行中的故障</translation>
    </message>
    <message>
        <source>&amp;Few and many faults, alternating</source>
        <translation>故障少与故障多交替进行(&amp;F)</translation>
    </message>
    <message>
        <source>F&amp;ew faults: the paper&apos;s timing, occasional crashes</source>
        <translation>故障少：论文中的时间参数，偶尔崩溃(&amp;E)</translation>
    </message>
    <message>
        <source>&amp;Many faults: a random mix in each run</source>
        <translation>故障多：每次运行随机组合(&amp;M)</translation>
    </message>
    <message>
        <source>Continue searching</source>
        <translation>继续搜索</translation>
    </message>
    <message>
        <source>Show the previous move</source>
        <translation>显示上一步</translation>
    </message>
    <message>
        <source>Show the next move</source>
        <translation>显示下一步</translation>
    </message>
    <message>
        <source>Move %1 of %2: %3</source>
        <translation>第 %1 步（共 %2 步）：%3</translation>
    </message>
</context>
<context>
    <name>flotilla::Goal</name>
    <message>
        <source>a safety property is violated</source>
        <translation>违反了一条安全性质</translation>
    </message>
    <message>
        <source>one term has two leaders</source>
        <translation>同一任期有两个领导者</translation>
    </message>
    <message>
        <source>a leader lacks a committed entry</source>
        <translation>领导者缺少已提交的条目</translation>
    </message>
    <message>
        <source>%1 is violated</source>
        <translation>%1 被违反</translation>
    </message>
    <message>
        <source>%1 leads</source>
        <translation>%1 成为领导者</translation>
    </message>
    <message>
        <source>%1 is in term %2</source>
        <translation>%1 处于任期 %2</translation>
    </message>
    <message>
        <source>the log of %1 is [%2]</source>
        <translation>%1 的日志为 [%2]</translation>
    </message>
    <message>
        <source>%1 has %2</source>
        <translation>%1 满足 %2</translation>
    </message>
    <message>
        <source>a server leads</source>
        <translation>有服务器领导</translation>
    </message>
    <message>
        <source>exactly one server leads</source>
        <translation>恰好有一个领导者</translation>
    </message>
    <message>
        <source>no server leads</source>
        <translation>没有领导者</translation>
    </message>
    <message>
        <source>%1 servers lead at once</source>
        <translation>同时有 %1 个领导者</translation>
    </message>
    <message>
        <source>entry %1 is committed</source>
        <translation>条目 %1 已提交</translation>
    </message>
    <message>
        <source>all servers have applied entry %1</source>
        <translation>所有服务器都已应用条目 %1</translation>
    </message>
    <message>
        <source>%1 have the same term, log and commitIndex</source>
        <translation>%1 的任期、日志和 commitIndex 相同</translation>
    </message>
    <message>
        <source>all servers</source>
        <translation>所有服务器</translation>
    </message>
    <message>
        <source>, </source>
        <translation>，</translation>
    </message>
    <message>
        <source>the leader</source>
        <translation>领导者</translation>
    </message>
    <message>
        <source>%1 has voted</source>
        <translation>%1 已投票</translation>
    </message>
    <message>
        <source>it is not so that %1</source>
        <translation>并非“%1”</translation>
    </message>
    <message>
        <source>elections up to term %1</source>
        <translation>选举最多到任期 %1</translation>
    </message>
    <message>
        <source>commands up to index %1</source>
        <translation>命令最多到索引 %1</translation>
    </message>
    <message>
        <source>late messages: %1 at a time</source>
        <translation>同时最多 %1 条迟到的消息</translation>
    </message>
    <message>
        <source>Limits: %1</source>
        <translation>限制：%1</translation>
    </message>
</context>
<context>
    <name>flotilla::Handshake</name>
    <message>
        <source>it expects another server at this port</source>
        <translation>它在此端口期待的是另一台服务器</translation>
    </message>
    <message>
        <source>it does not use the Flotilla protocol</source>
        <translation>它不使用 Flotilla 协议</translation>
    </message>
    <message>
        <source>it uses protocol version %1, this program uses version %2; use the same release for both</source>
        <translation>它使用协议版本 %1，本程序使用版本 %2；请让两者使用同一发行版</translation>
    </message>
    <message>
        <source>it belongs to another run</source>
        <translation>它属于另一次运行</translation>
    </message>
    <message>
        <source>the two ends expect different servers</source>
        <translation>两端期待的是不同的服务器</translation>
    </message>
    <message>
        <source>it does not have the key of this run</source>
        <translation>它没有这次运行的密钥</translation>
    </message>
</context>
<context>
    <name>flotilla::InspectorPanel</name>
    <message>
        <source>Point at a server, message, link or client, or select one. This panel shows its state.</source>
        <translation>指向或选中一台服务器、一条消息、一条链路或一个客户端。此面板显示它的状态。</translation>
    </message>
    <message>
        <source>State of the selection</source>
        <translation>所选对象的状态</translation>
    </message>
    <message>
        <source>&amp;Copy</source>
        <translation>复制(&amp;C)</translation>
    </message>
    <message>
        <source>Copy the selected lines</source>
        <translation>复制选中的行</translation>
    </message>
    <message>
        <source>Copy &amp;all</source>
        <translation>全部复制(&amp;A)</translation>
    </message>
    <message>
        <source>Copy all lines of the inspector</source>
        <translation>复制检查器中的所有行</translation>
    </message>
    <message>
        <source>State of %1</source>
        <translation>%1 的状态</translation>
    </message>
</context>
<context>
    <name>flotilla::KeptWork</name>
    <message>
        <source>the folder cannot be created</source>
        <translation>无法创建该文件夹</translation>
    </message>
</context>
<context>
    <name>flotilla::LearnHome</name>
    <message>
        <source>Lessons</source>
        <translation>课程</translation>
    </message>
    <message>
        <source>Questions</source>
        <translation>题目</translation>
    </message>
    <message>
        <source>Puzzles</source>
        <translation>谜题</translation>
    </message>
    <message>
        <source>Assignments and progress</source>
        <translation>作业和进度</translation>
    </message>
    <message>
        <source>Open an assignment, or export and import your progress</source>
        <translation>打开作业，或导出和导入你的进度</translation>
    </message>
    <message>
        <source>Difficulty</source>
        <translation>难度</translation>
    </message>
    <message>
        <source>Learn Raft in short lessons. No previous knowledge is needed.</source>
        <translation>用简短的课程学习 Raft。不需要任何基础。</translation>
    </message>
    <message>
        <source>%1 right</source>
        <translation>答对 %1 题</translation>
    </message>
    <message>
        <source>New cases every time.</source>
        <translation>每次都是新的情形。</translation>
    </message>
    <message>
        <source>All together</source>
        <translation>综合</translation>
    </message>
    <message>
        <source>You are S2</source>
        <translation>你是 S2</translation>
    </message>
    <message>
        <source>Decide one server&apos;s votes, replies, deletions and commits</source>
        <translation>替一台服务器决定投票、回复、删除和提交</translation>
    </message>
    <message>
        <source>One question of each kind</source>
        <translation>每种题型各一题</translation>
    </message>
    <message>
        <source>You are the network and the failures. Reach the goal in as few moves as you can.</source>
        <translation>你就是网络和故障。用尽量少的步数达到目标。</translation>
    </message>
    <message>
        <source>at par</source>
        <translation>达到标准步数</translation>
    </message>
    <message>
        <source>%1 over par</source>
        <translation>比标准多 %1 步</translation>
    </message>
    <message>
        <source>%1, done</source>
        <translation>%1，已完成</translation>
    </message>
    <message>
        <source>with hints</source>
        <translation>用了提示</translation>
    </message>
</context>
<context>
    <name>flotilla::LedgerButton</name>
    <message>
        <source>Show the rows of leader_logs.db</source>
        <translation>显示 leader_logs.db 的各行</translation>
    </message>
    <message>
        <source>Flotilla records the leaders&apos; commits in this file for you. It is no part of Raft, in which each server has only its own log.</source>
        <translation>Flotilla 在这个文件中为你记录各领导者的提交。它不是 Raft 的一部分；在 Raft 中，每台服务器只有自己的日志。</translation>
    </message>
    <message>
        <source>Click to see its rows.</source>
        <translation>点击可查看其中的行。</translation>
    </message>
</context>
<context>
    <name>flotilla::LessonPanel</name>
    <message>
        <source>Chosen: %1</source>
        <translation>已选：%1</translation>
    </message>
    <message>
        <source>Task</source>
        <translation>任务</translation>
    </message>
    <message>
        <source>Free play</source>
        <translation>自由操作</translation>
    </message>
    <message>
        <source>The lesson is finished, and the run is yours.</source>
        <translation>课程已结束，这次运行交给你了。</translation>
    </message>
    <message>
        <source>All lessons</source>
        <translation>所有课程</translation>
    </message>
    <message>
        <source>Show the list of lessons. You can continue this lesson later.</source>
        <translation>显示课程列表。你以后可以继续本课。</translation>
    </message>
    <message>
        <source>Show me</source>
        <translation>演示一下</translation>
    </message>
    <message>
        <source>Back</source>
        <translation>上一页</translation>
    </message>
    <message>
        <source>Next</source>
        <translation>下一页</translation>
    </message>
    <message>
        <source>Skip ahead</source>
        <translation>跳到下一页</translation>
    </message>
    <message>
        <source>Begin again</source>
        <translation>重新开始</translation>
    </message>
    <message>
        <source>Next lesson</source>
        <translation>下一课</translation>
    </message>
    <message>
        <source>%1 of %2</source>
        <translation>%1 / %2</translation>
    </message>
    <message>
        <source>✓ Done</source>
        <translation>✓ 完成</translation>
    </message>
    <message>
        <source>Your turn</source>
        <translation>轮到你了</translation>
    </message>
    <message>
        <source>Another branch is open</source>
        <translation>打开的是另一个分支</translation>
    </message>
    <message>
        <source>This branch is not part of the lesson. The lesson is kept where you left it.</source>
        <translation>这个分支不属于本课。课程保留在你离开的地方。</translation>
    </message>
    <message>
        <source>The run no longer fits the lesson</source>
        <translation>运行与本课不再相符</translation>
    </message>
    <message>
        <source>Your last action led to a different result than this lesson expects. Undo it, or begin again.</source>
        <translation>你最后的操作导致的结果与本课预期不同。请撤销它，或重新开始。</translation>
    </message>
    <message>
        <source>Continue</source>
        <translation>继续</translation>
    </message>
    <message>
        <source>Open “%1”</source>
        <translation>打开“%1”</translation>
    </message>
    <message>
        <source>To the question</source>
        <translation>转到问题</translation>
    </message>
    <message>
        <source>Skip question</source>
        <translation>跳过问题</translation>
    </message>
    <message>
        <source>Back to the page</source>
        <translation>回到这一页</translation>
    </message>
    <message>
        <source>The run has left the lesson</source>
        <translation>运行已偏离课程</translation>
    </message>
    <message>
        <source>, then </source>
        <translation>，然后</translation>
    </message>
    <message>
        <source>The page before:</source>
        <translation>上一页：</translation>
    </message>
    <message>
        <source>This page was written for another state of the servers.</source>
        <translation>这一页是为服务器的另一种状态写的。</translation>
    </message>
    <message>
        <source>Page %1 of %2</source>
        <translation>第 %1 页，共 %2 页</translation>
    </message>
    <message>
        <source>See it happen</source>
        <translation>看看实际过程</translation>
    </message>
    <message>
        <source>Press Next, and watch the servers.</source>
        <translation>按“下一页”，观察各台服务器。</translation>
    </message>
</context>
<context>
    <name>flotilla::LinkCommands</name>
    <message>
        <source>The link to this page of the lesson is copied.</source>
        <translation>已复制指向课程这一页的链接。</translation>
    </message>
    <message>
        <source>The link to this run is copied. It has %1 characters.</source>
        <translation>已复制指向此运行的链接，共 %1 个字符。</translation>
    </message>
    <message>
        <source>It opens in the desktop program: paste it into the window.</source>
        <translation>该链接在桌面程序中打开：将它粘贴到窗口中即可。</translation>
    </message>
    <message>
        <source>It opens in a browser or in the desktop program.</source>
        <translation>该链接可在浏览器或桌面程序中打开。</translation>
    </message>
    <message>
        <source>Open link</source>
        <translation>打开链接</translation>
    </message>
    <message>
        <source>Link to a run, a scenario or a lesson</source>
        <translation>指向运行、场景或课程的链接</translation>
    </message>
    <message>
        <source>Open</source>
        <translation>打开</translation>
    </message>
</context>
<context>
    <name>flotilla::Listener</name>
    <message>
        <source>it did not authenticate within %1 s</source>
        <translation>它在 %1 秒内没有认证</translation>
    </message>
    <message>
        <source>it had not authenticated, and other connections were waiting</source>
        <translation>它没有认证，而其他连接在等待</translation>
    </message>
    <message>
        <source>the limit of open files is reached</source>
        <translation>已达到打开文件数的上限</translation>
    </message>
</context>
<context>
    <name>flotilla::LogsEdit</name>
    <message>
        <source>Not read</source>
        <translation>未读取</translation>
    </message>
    <message>
        <source>Name of a server</source>
        <translation>服务器的名称</translation>
    </message>
    <message>
        <source>Term of an entry</source>
        <translation>条目的任期</translation>
    </message>
    <message>
        <source>Index of an entry</source>
        <translation>条目的索引</translation>
    </message>
    <message>
        <source>Command of an entry</source>
        <translation>条目的命令</translation>
    </message>
    <message>
        <source>Role, currentTerm, votedFor or commitIndex</source>
        <translation>角色、currentTerm、votedFor 或 commitIndex</translation>
    </message>
    <message>
        <source>Heading of a column</source>
        <translation>列标题</translation>
    </message>
    <message>
        <source>This cannot be read</source>
        <translation>无法读取此处</translation>
    </message>
</context>
<context>
    <name>flotilla::LuckView</name>
    <message>
        <source>Histograms of the other runs</source>
        <translation>其他运行的直方图</translation>
    </message>
    <message>
        <source>With the settings of that time</source>
        <translation>使用当时的设置</translation>
    </message>
    <message>
        <source>If you %1</source>
        <translation>如果你%1</translation>
    </message>
    <message>
        <source>, then </source>
        <translation>，然后</translation>
    </message>
    <message>
        <source>Timeouts of exactly %1</source>
        <translation>超时正好为 %1</translation>
    </message>
    <message>
        <source>Timeouts of %1 to %2</source>
        <translation>超时为 %1 到 %2</translation>
    </message>
    <message>
        <source>%1 (%2 runs so far)</source>
        <translation>%1（已完成 %2 次运行）</translation>
    </message>
    <message>
        <source>%1 of %2 did not end within %3</source>
        <translation>%2 次中有 %1 次在 %3 内未结束</translation>
    </message>
    <message>
        <source>another run, with %1</source>
        <translation>另一次运行，用时 %1</translation>
    </message>
    <message>
        <source>another run, without an end</source>
        <translation>另一次运行，未结束</translation>
    </message>
    <message>
        <source>Your run is not compared, since its settings or timers were changed.</source>
        <translation>设置或计时器被更改过，因此你的运行不参与比较。</translation>
    </message>
    <message>
        <source>%1, from %2 on</source>
        <translation>%1，从 %2 起</translation>
    </message>
    <message>
        <source>Your change is not compared here. The old leader %1 had not crashed, so an earlier change might prevent this wait. To find out, go back to before your first fault, make the change there, and press “Repeat my later actions”.</source>
        <translation>这里不比较你的更改。原领导者 %1 并未崩溃，所以更早的更改也许能避免这次等待。要弄清楚，请回到第一个故障之前，在那里更改，然后点击“重复我的后续操作”。</translation>
    </message>
    <message>
        <source>All these runs have the setting that you changed in this branch. To judge it, press “Compare with its parent” in Branches.</source>
        <translation>这些运行都带有你在此分支中修改的设置。要评判它，请在“分支”中按“与父分支比较”。</translation>
    </message>
</context>
<context>
    <name>flotilla::MainWindow</name>
    <message>
        <source>Cluster</source>
        <translation>集群</translation>
    </message>
    <message>
        <source>Flotilla</source>
        <translation>Flotilla</translation>
    </message>
    <message>
        <source>%1 – Flotilla</source>
        <translation>%1 – Flotilla</translation>
    </message>
    <message>
        <source>Practice</source>
        <translation>练习</translation>
    </message>
    <message>
        <source>The servers and the messages between them. Tab selects a server or client. Then arrow keys select another one, {key:PgDown} and {key:PgUp} a message in flight, {key:Ctrl+Left} and {key:Ctrl+Right} a link of the selected server, {key:Ctrl+Down} its other direction. {key:Return} crashes or restarts a server, delivers a message, cuts or heals a link; {key:Menu} opens a menu; Escape clears the selection.</source>
        <translation>服务器以及它们之间的消息。Tab 选择服务器或客户端。之后方向键选择另一个，{key:PgDown} 和 {key:PgUp} 选择途中的消息，{key:Ctrl+Left} 和 {key:Ctrl+Right} 选择所选服务器的链路，{key:Ctrl+Down} 选择它的另一方向。{key:Return} 让服务器崩溃或重启、送达消息、断开或修复链路；{key:Menu} 打开菜单；Esc 取消选择。</translation>
    </message>
    <message>
        <source>Opening the run: %1 %</source>
        <translation>正在打开运行：%1 %</translation>
    </message>
    <message>
        <source>Back</source>
        <translation>返回</translation>
    </message>
    <message>
        <source>Last time, Flotilla ended because of an error of its own.</source>
        <translation>上次 Flotilla 因自身的错误而退出。</translation>
    </message>
    <message>
        <source>The log is %1</source>
        <translation>问题日志是 %1</translation>
    </message>
    <message>
        <source>The run is in %1</source>
        <translation>那次运行位于 %1</translation>
    </message>
    <message>
        <source>Show the log</source>
        <translation>显示问题日志</translation>
    </message>
    <message>
        <source>{key:PgDown}: next. {key:PgUp}: back. {ToBeginning}: to the beginning. Esc: end the presentation.</source>
        <translation>{key:PgDown}：下一步。{key:PgUp}：返回。{ToBeginning}：回到开头。Esc：结束演示。</translation>
    </message>
    <message>
        <source>To end the presentation, choose More &gt; Present to a class.</source>
        <translation>如需结束演示，请选择“更多 &gt; 课堂演示”。</translation>
    </message>
    <message>
        <source>Partition is cancelled, and has cut no link.</source>
        <translation>分区已取消，没有断开任何链路。</translation>
    </message>
</context>
<context>
    <name>flotilla::Manual</name>
    <message>
        <source>Manual</source>
        <translation>手册</translation>
    </message>
    <message>
        <source>Search all pages</source>
        <translation>搜索所有页面</translation>
    </message>
    <message>
        <source>Pages</source>
        <translation>页面</translation>
    </message>
    <message>
        <source>Nothing was found. Try other words.</source>
        <translation>没有找到结果。请换个说法。</translation>
    </message>
</context>
<context>
    <name>flotilla::MemberCommands</name>
    <message>
        <source>select a server</source>
        <translation>请选择一台服务器</translation>
    </message>
    <message>
        <source>there is no leader</source>
        <translation>没有领导者</translation>
    </message>
    <message>
        <source>the leader is paused</source>
        <translation>领导者已暂停</translation>
    </message>
    <message>
        <source>no other server can lead</source>
        <translation>没有别的服务器能当领导者</translation>
    </message>
    <message>
        <source>%1 is down</source>
        <translation>%1 已宕机</translation>
    </message>
    <message>
        <source>%1 has no vote</source>
        <translation>%1 没有投票权</translation>
    </message>
    <message>
        <source>Transfer leadership to %1</source>
        <translation>把领导权转移给 %1</translation>
    </message>
    <message>
        <source>Transfer leadership</source>
        <translation>转移领导权</translation>
    </message>
    <message>
        <source>A&amp;dd %1 to the cluster</source>
        <translation>把 %1 加入集群(&amp;D)</translation>
    </message>
    <message>
        <source>A&amp;dd a server</source>
        <translation>添加服务器(&amp;D)</translation>
    </message>
    <message>
        <source>Remo&amp;ve %1 from the cluster</source>
        <translation>把 %1 移出集群(&amp;V)</translation>
    </message>
    <message>
        <source>Remo&amp;ve a server</source>
        <translation>移除服务器(&amp;V)</translation>
    </message>
    <message>
        <source>a cluster needs one voter</source>
        <translation>集群至少需要一个投票者</translation>
    </message>
    <message>
        <source>another change is under way</source>
        <translation>另一项变更正在进行</translation>
    </message>
</context>
<context>
    <name>flotilla::MessageBar</name>
    <message>
        <source>Dismiss</source>
        <translation>关闭</translation>
    </message>
    <message>
        <source>Dismiss this message</source>
        <translation>关闭这条消息</translation>
    </message>
</context>
<context>
    <name>flotilla::Narrator</name>
    <message>
        <source>What do you predict?</source>
        <translation>你的预测是什么？</translation>
    </message>
    <message>
        <source>Your turn: send a command such as x=1, or click %1 to crash it.</source>
        <translation>轮到你了：发送一条命令，例如 x=1，或点击 %1 让它崩溃。</translation>
    </message>
    <message>
        <source>Paused.</source>
        <translation>已暂停。</translation>
    </message>
    <message>
        <source>Time waits while you choose.</source>
        <translation>你选择时，时间会等待。</translation>
    </message>
    <message>
        <source>Fast forward</source>
        <translation>快进</translation>
    </message>
    <message>
        <source>All messages are held.</source>
        <translation>所有消息都被扣留。</translation>
    </message>
    <message>
        <source>Time is paused: press Play or Step.</source>
        <translation>时间已暂停：请按“播放”或“单步”。</translation>
    </message>
</context>
<context>
    <name>flotilla::NetworkPanel</name>
    <message>
        <source>Link that is shown and changed</source>
        <translation>要显示和修改的链路</translation>
    </message>
    <message>
        <source>D&amp;irection</source>
        <translation>方向(&amp;I)</translation>
    </message>
    <message>
        <source>Direction of the link that is changed</source>
        <translation>要修改的链路方向</translation>
    </message>
    <message>
        <source>Shortest latency of a message</source>
        <translation>消息的最短延迟</translation>
    </message>
    <message>
        <source>to</source>
        <translation>到</translation>
    </message>
    <message>
        <source>Longest latency of a message</source>
        <translation>消息的最长延迟</translation>
    </message>
    <message>
        <source>Percentage of messages that are dropped</source>
        <translation>被丢弃的消息所占百分比</translation>
    </message>
    <message>
        <source> %</source>
        <translation> %</translation>
    </message>
    <message>
        <source>&amp;Duplicated</source>
        <translation>重复(&amp;D)</translation>
    </message>
    <message>
        <source>Percentage of messages that arrive twice</source>
        <translation>到达两次的消息所占百分比</translation>
    </message>
    <message>
        <source>&amp;Reordered</source>
        <translation>乱序(&amp;R)</translation>
    </message>
    <message>
        <source>Percentage of messages that can arrive after later ones</source>
        <translation>可能晚于后发消息到达的消息所占百分比</translation>
    </message>
    <message>
        <source>Long delay for reordered messages</source>
        <translation>乱序消息的长延迟</translation>
    </message>
    <message>
        <source>Delay reordered messages for a long time</source>
        <translation>让乱序的消息延迟很久</translation>
    </message>
    <message>
        <source>With a lon&amp;g delay</source>
        <translation>长延迟(&amp;G)</translation>
    </message>
    <message>
        <source>Hold all messages until you deliver them</source>
        <translation>扣留所有消息，直到你送达</translation>
    </message>
    <message>
        <source>Messages wait at the receiver until you deliver them, on the stage or under “Up next”</source>
        <translation>消息在接收方等待，直到你在画面上或“接下来”中送达</translation>
    </message>
    <message>
        <source>all links</source>
        <translation>所有链路</translation>
    </message>
    <message>
        <source>the link %1 – %2</source>
        <translation>链路 %1 – %2</translation>
    </message>
    <message>
        <source>both</source>
        <translation>双向</translation>
    </message>
    <message>
        <source>only %1 → %2</source>
        <translation>仅 %1 → %2</translation>
    </message>
    <message>
        <source>This link is cut, in one direction or both.</source>
        <translation>这条链路已单向或双向断开。</translation>
    </message>
    <message>
        <source>The two directions differ. The fields show %1 → %2.</source>
        <translation>两个方向的设置不同。这里显示的是 %1 → %2。</translation>
    </message>
    <message>
        <source>Some links have settings of their own. A change here applies to all.</source>
        <translation>有些链路有单独的设置。在这里修改会应用到所有链路。</translation>
    </message>
    <message>
        <source>To change one link, click it on the stage. Its context menu cuts it.</source>
        <translation>要修改某条链路，请在画面上点击它。用它的右键菜单可以断开它。</translation>
    </message>
    <message>
        <source>F&amp;or</source>
        <translation>适用于(&amp;O)</translation>
    </message>
    <message>
        <source>L&amp;atency</source>
        <translation>延迟(&amp;A)</translation>
    </message>
    <message>
        <source>Dro&amp;pped</source>
        <translation>丢弃(&amp;P)</translation>
    </message>
    <message>
        <source>Hold all &amp;messages</source>
        <translation>扣留所有消息(&amp;M)</translation>
    </message>
</context>
<context>
    <name>flotilla::NewClusterDialog</name>
    <message>
        <source>Na&amp;mes</source>
        <translation>名称(&amp;M)</translation>
    </message>
    <message>
        <source>Names of the servers</source>
        <translation>服务器的名称</translation>
    </message>
    <message>
        <source>optional, such as Berlin Paris Oslo</source>
        <translation>可选，如：北京 上海 广州</translation>
    </message>
    <message>
        <source>One name for each server, with spaces or commas between them</source>
        <translation>每台服务器一个名称，用空格或逗号分隔</translation>
    </message>
    <message>
        <source>Names: %1.</source>
        <translation>名称：%1。</translation>
    </message>
    <message>
        <source>a cluster can have at most %1 servers</source>
        <translation>一个集群最多有 %1 台服务器</translation>
    </message>
    <message>
        <source>New cluster</source>
        <translation>新建集群</translation>
    </message>
    <message>
        <source>&amp;Servers</source>
        <translation>服务器(&amp;S)</translation>
    </message>
    <message>
        <source>Number of servers</source>
        <translation>服务器的数量</translation>
    </message>
    <message>
        <source>S&amp;eed</source>
        <translation>种子(&amp;E)</translation>
    </message>
    <message>
        <source>Seed of all random values</source>
        <translation>所有随机值的种子</translation>
    </message>
    <message>
        <source>Create</source>
        <translation>创建</translation>
    </message>
    <message>
        <source>&amp;Clients</source>
        <translation>客户端(&amp;C)</translation>
    </message>
    <message>
        <source>Number of clients</source>
        <translation>客户端的数量</translation>
    </message>
    <message>
        <source>Election &amp;timeout</source>
        <translation>选举超时(&amp;T)</translation>
    </message>
    <message>
        <source>Shortest election timeout</source>
        <translation>最短选举超时</translation>
    </message>
    <message>
        <source>to</source>
        <translation>到</translation>
    </message>
    <message>
        <source>Longest election timeout</source>
        <translation>最长选举超时</translation>
    </message>
    <message>
        <source>&amp;Heartbeat interval</source>
        <translation>心跳间隔(&amp;H)</translation>
    </message>
    <message>
        <source>Heartbeat interval</source>
        <translation>心跳间隔</translation>
    </message>
    <message>
        <source>&amp;Network latency</source>
        <translation>网络延迟(&amp;N)</translation>
    </message>
    <message>
        <source>Shortest latency of a message</source>
        <translation>消息的最短延迟</translation>
    </message>
    <message>
        <source>Longest latency of a message</source>
        <translation>消息的最长延迟</translation>
    </message>
    <message>
        <source>Use the paper&apos;s timing</source>
        <translation>使用论文中的时间参数</translation>
    </message>
    <message>
        <source>The same seed and the same actions give the same run. Your current run is kept, so you can return to it.</source>
        <translation>同样的种子和同样的操作产生同样的运行。你当前的运行会保留，可以随时返回。</translation>
    </message>
    <message>
        <source>A name gets hyphens for its spaces: %1.</source>
        <translation>名称中的空格会变成连字符：%1。</translation>
    </message>
</context>
<context>
    <name>flotilla::OutputPanel</name>
    <message>
        <source>Warnings only</source>
        <translation>只看警告</translation>
    </message>
    <message>
        <source>As written</source>
        <translation>原始格式</translation>
    </message>
    <message>
        <source>Member</source>
        <translation>成员</translation>
    </message>
    <message>
        <source>All</source>
        <translation>全部</translation>
    </message>
    <message>
        <source>Filter</source>
        <translation>筛选</translation>
    </message>
    <message>
        <source>Show the lines as etcd writes them, with the ids of members</source>
        <translation>按 etcd 写出的原样显示各行，保留成员 id</translation>
    </message>
    <message>
        <source>Log output of the members</source>
        <translation>成员的日志输出</translation>
    </message>
    <message>
        <source>No line up to this time.</source>
        <translation>到此时刻还没有输出。</translation>
    </message>
</context>
<context>
    <name>flotilla::OutsideClient</name>
    <message>
        <source>the program at this port is not a Flotilla cluster</source>
        <translation>此端口上的程序不是 Flotilla 集群</translation>
    </message>
    <message>
        <source>no server has replied for %1 s</source>
        <translation>已有 %1 秒没有服务器回复</translation>
    </message>
</context>
<context>
    <name>flotilla::PastRunsMenu</name>
    <message>
        <source>Earlier r&amp;uns</source>
        <translation>以前的运行(&amp;U)</translation>
    </message>
    <message>
        <source>There is no earlier run</source>
        <translation>没有以前的运行</translation>
    </message>
</context>
<context>
    <name>flotilla::PeerLink</name>
    <message>
        <source>it ended before it had authenticated</source>
        <translation>它还没有认证就断开了</translation>
    </message>
    <message>
        <source>it has not proved that it has the key</source>
        <translation>它没有证明自己持有密钥</translation>
    </message>
</context>
<context>
    <name>flotilla::Phrases</name>
    <message>
        <source>no entries: a heartbeat</source>
        <translation>没有条目：心跳</translation>
    </message>
    <message>
        <source>no-op</source>
        <translation>no-op</translation>
    </message>
    <message>
        <source>1 entry: %1 of term %2</source>
        <translation>1 个条目：%1，任期 %2</translation>
    </message>
    <message>
        <source>done: committed at %1</source>
        <translation>完成：提交于 %1</translation>
    </message>
    <message>
        <source>go to %1</source>
        <translation>请找 %1</translation>
    </message>
    <message>
        <source>not the leader, and knows none</source>
        <translation>不是领导者，也不知道谁是</translation>
    </message>
    <message>
        <source>failed</source>
        <translation>失败</translation>
    </message>
    <message>
        <source>unknown</source>
        <translation>未知</translation>
    </message>
    <message>
        <source>yes: gives its vote</source>
        <translation>是：投出选票</translation>
    </message>
    <message>
        <source>%1; after index %2, term %3; commitIndex %4</source>
        <translation>%1；在索引 %2、任期 %3 之后；commitIndex %4</translation>
    </message>
    <message>
        <source>yes: same log up to %1</source>
        <translation>是：到 %1 为止日志相同</translation>
    </message>
    <message>
        <source>no</source>
        <translation>否</translation>
    </message>
    <message>
        <source>asks for %1</source>
        <translation>请求 %1</translation>
    </message>
    <message>
        <source>crashed</source>
        <translation>已崩溃</translation>
    </message>
    <message>
        <source>paused</source>
        <translation>已暂停</translation>
    </message>
    <message>
        <source>follower</source>
        <translation>跟随者</translation>
    </message>
    <message>
        <source>candidate</source>
        <translation>候选者</translation>
    </message>
    <message>
        <source>leader</source>
        <translation>领导者</translation>
    </message>
    <message>
        <source>#%1 %2 from %3 to %4</source>
        <translation>#%1 %2，从 %3 到 %4</translation>
    </message>
    <message>
        <source>, term %1</source>
        <translation>，任期 %1</translation>
    </message>
    <message>
        <source>: %1</source>
        <translation>：%1</translation>
    </message>
    <message>
        <source>; arrives in %1</source>
        <translation>；%1 后到达</translation>
    </message>
    <message>
        <source>; waits until %1 handles it</source>
        <translation>；正在等待 %1 处理</translation>
    </message>
    <message>
        <source>%1: %2 in term %3; log up to %4, commitIndex %5</source>
        <translation>%1：任期 %3 的%2；日志到 %4，commitIndex %5</translation>
    </message>
    <message>
        <source>; voted for %1</source>
        <translation>；投票给 %1</translation>
    </message>
    <message>
        <source>%1 to %2: </source>
        <translation>%1 到 %2：</translation>
    </message>
    <message>
        <source>cut</source>
        <translation>断开</translation>
    </message>
    <message>
        <source>%1 to %2</source>
        <translation>%1 到 %2</translation>
    </message>
    <message>
        <source>Link %1; %2</source>
        <translation>链路 %1；%2</translation>
    </message>
    <message>
        <source>Client %1 waits for %2: %3</source>
        <translation>客户端 %1 在等 %2：%3</translation>
    </message>
    <message>
        <source>Client %1: %2</source>
        <translation>客户端 %1：%2</translation>
    </message>
    <message>
        <source>committed at %1</source>
        <translation>提交于 %1</translation>
    </message>
    <message>
        <source>redirected to %1</source>
        <translation>被转给 %1</translation>
    </message>
    <message>
        <source>sent to %1</source>
        <translation>已发给 %1</translation>
    </message>
    <message numerus="yes">
        <source>, %n more in line</source>
        <translation>
            <numerusform>，还有 %n 条排队</numerusform>
        </translation>
    </message>
    <message>
        <source>empty</source>
        <translation>空</translation>
    </message>
    <message>
        <source>1 entry (term %1)</source>
        <translation>1 个条目（任期 %1）</translation>
    </message>
    <message>
        <source>%1 entries, last one of term %2</source>
        <translation>%1 个条目，最后一个条目属于任期 %2</translation>
    </message>
    <message>
        <source>follower in term %1</source>
        <translation>任期 %1 的跟随者</translation>
    </message>
    <message>
        <source>not a voter, in term %1</source>
        <translation>无投票权，任期 %1</translation>
    </message>
    <message>
        <source>leader of term %1</source>
        <translation>任期 %1 的领导者</translation>
    </message>
    <message>
        <source>candidate in term %1</source>
        <translation>任期 %1 的候选者</translation>
    </message>
    <message>
        <source>%1, paused</source>
        <translation>%1，已暂停</translation>
    </message>
    <message>
        <source>Persistent state (Figure 2)</source>
        <translation>持久状态（图 2）</translation>
    </message>
    <message>
        <source>Persistent state on disk (Figure 2)</source>
        <translation>磁盘上的持久状态（图 2）</translation>
    </message>
    <message>
        <source>none</source>
        <translation>无</translation>
    </message>
    <message>
        <source>Volatile state (Figure 2)</source>
        <translation>易失状态（图 2）</translation>
    </message>
    <message>
        <source>Leader&apos;s state (Figure 2)</source>
        <translation>领导者的状态（图 2）</translation>
    </message>
    <message>
        <source>nextIndex %1, matchIndex %2</source>
        <translation>nextIndex %1，matchIndex %2</translation>
    </message>
    <message>
        <source>Candidate&apos;s votes</source>
        <translation>候选者的选票</translation>
    </message>
    <message>
        <source>votes received from</source>
        <translation>已得选票来自</translation>
    </message>
    <message>
        <source>votes</source>
        <translation>选票</translation>
    </message>
    <message>
        <source>Timer and clock</source>
        <translation>计时器和时钟</translation>
    </message>
    <message>
        <source>next heartbeat</source>
        <translation>下一次心跳</translation>
    </message>
    <message>
        <source>election timeout</source>
        <translation>选举超时</translation>
    </message>
    <message>
        <source>not running</source>
        <translation>未运行</translation>
    </message>
    <message>
        <source>due</source>
        <translation>已到期</translation>
    </message>
    <message>
        <source>in %1 of %2</source>
        <translation>还剩 %1，共 %2</translation>
    </message>
    <message>
        <source>random between</source>
        <translation>随机取自</translation>
    </message>
    <message>
        <source>heartbeat every</source>
        <translation>心跳间隔</translation>
    </message>
    <message>
        <source>Crash</source>
        <translation>崩溃</translation>
    </message>
    <message>
        <source>down since</source>
        <translation>宕机时刻</translation>
    </message>
    <message>
        <source>volatile state</source>
        <translation>易失状态</translation>
    </message>
    <message>
        <source>lost; the restart reads the state on disk</source>
        <translation>已丢失；重启时读取磁盘上的状态</translation>
    </message>
    <message>
        <source>Leader</source>
        <translation>领导者</translation>
    </message>
    <message>
        <source>known leader</source>
        <translation>已知的领导者</translation>
    </message>
    <message>
        <source>itself</source>
        <translation>自己</translation>
    </message>
    <message>
        <source>Delivery</source>
        <translation>送达</translation>
    </message>
    <message>
        <source>sent at</source>
        <translation>发送于</translation>
    </message>
    <message>
        <source>arrives at</source>
        <translation>到达于</translation>
    </message>
    <message>
        <source>remaining</source>
        <translation>剩余</translation>
    </message>
    <message>
        <source>held until you deliver it</source>
        <translation>扣留，直到你送达它</translation>
    </message>
    <message>
        <source>will be dropped</source>
        <translation>将被丢弃</translation>
    </message>
    <message>
        <source>%1 was down when it was sent</source>
        <translation>发送时 %1 已宕机</translation>
    </message>
    <message>
        <source>the link is cut; heal it before the message arrives</source>
        <translation>链路已断开；请在消息到达前修复</translation>
    </message>
    <message>
        <source>Entries</source>
        <translation>条目</translation>
    </message>
    <message>
        <source>index %1, term %2</source>
        <translation>索引 %1，任期 %2</translation>
    </message>
    <message>
        <source>further entries</source>
        <translation>其余条目</translation>
    </message>
    <message>
        <source>%1 %</source>
        <translation>%1 %</translation>
    </message>
    <message>
        <source>From %1 to %2</source>
        <translation>从 %1 到 %2</translation>
    </message>
    <message>
        <source>state</source>
        <translation>状态</translation>
    </message>
    <message>
        <source>up</source>
        <translation>运行中</translation>
    </message>
    <message>
        <source>delay</source>
        <translation>延迟</translation>
    </message>
    <message>
        <source>dropped</source>
        <translation>丢弃</translation>
    </message>
    <message>
        <source>duplicated</source>
        <translation>重复</translation>
    </message>
    <message>
        <source>reordered</source>
        <translation>乱序</translation>
    </message>
    <message>
        <source>%1, long delay</source>
        <translation>%1，长延迟</translation>
    </message>
    <message>
        <source>messages in flight</source>
        <translation>在途消息</translation>
    </message>
    <message>
        <source>#%1 %2</source>
        <translation>#%1 %2</translation>
    </message>
    <message>
        <source>%1 to %2: %3</source>
        <translation>%1 到 %2：%3</translation>
    </message>
    <message>
        <source>Reply</source>
        <translation>回复</translation>
    </message>
    <message>
        <source>Message</source>
        <translation>消息</translation>
    </message>
    <message>
        <source>%1 – %2</source>
        <translation>%1 – %2</translation>
    </message>
    <message>
        <source>link, both directions</source>
        <translation>链路，双向</translation>
    </message>
    <message>
        <source>client</source>
        <translation>客户端</translation>
    </message>
    <message>
        <source>Current command</source>
        <translation>当前命令</translation>
    </message>
    <message>
        <source>waits for</source>
        <translation>等待</translation>
    </message>
    <message>
        <source>result</source>
        <translation>结果</translation>
    </message>
    <message>
        <source>no command yet</source>
        <translation>还没有命令</translation>
    </message>
    <message>
        <source>serial number</source>
        <translation>序列号</translation>
    </message>
    <message>
        <source>queued</source>
        <translation>排队</translation>
    </message>
    <message>
        <source>Earlier commands</source>
        <translation>之前的命令</translation>
    </message>
    <message>
        <source>acknowledged</source>
        <translation>已确认</translation>
    </message>
    <message>
        <source>last committed at index</source>
        <translation>最后提交于索引</translation>
    </message>
    <message>
        <source>Server</source>
        <translation>服务器</translation>
    </message>
    <message>
        <source>sends to</source>
        <translation>发往</translation>
    </message>
    <message>
        <source>redirected by</source>
        <translation>转自</translation>
    </message>
    <message>
        <source>command %1 of %2</source>
        <translation>%2 的命令 %1</translation>
    </message>
    <message>
        <source>proposed directly to the leader</source>
        <translation>直接提议给领导者</translation>
    </message>
    <message>
        <source>empty entry that a new leader appends first</source>
        <translation>新领导者首先追加的空条目</translation>
    </message>
    <message>
        <source>, appended by %1, the leader of term %2</source>
        <translation>，由任期 %2 的领导者 %1 追加</translation>
    </message>
    <message>
        <source>committed and applied</source>
        <translation>已提交并应用</translation>
    </message>
    <message>
        <source>committed, not yet applied</source>
        <translation>已提交，尚未应用</translation>
    </message>
    <message>
        <source>not committed</source>
        <translation>未提交</translation>
    </message>
    <message>
        <source>committed, but %1 does not know it yet</source>
        <translation>已提交，但 %1 还不知道</translation>
    </message>
    <message>
        <source>committed</source>
        <translation>已提交</translation>
    </message>
    <message>
        <source>%1, entry %2, term %3: %4</source>
        <comment>server, index, term, committed or not</comment>
        <translation>%1，条目 %2，任期 %3：%4</translation>
    </message>
    <message>
        <source>%1, %2: term %3, log up to %4</source>
        <translation>%1，%2：任期 %3，日志到 %4</translation>
    </message>
    <message>
        <source>Client sessions (§8): last applied command</source>
        <translation>客户端会话（§8）：最后应用的命令</translation>
    </message>
    <message>
        <source>number %1, “%2”, at index %3</source>
        <translation>第 %1 号，“%2”，位于索引 %3</translation>
    </message>
    <message>
        <source>entry %1</source>
        <translation>条目 %1</translation>
    </message>
    <message>
        <source>term %1, matches</source>
        <translation>任期 %1，匹配</translation>
    </message>
    <message>
        <source>votedFor</source>
        <translation>votedFor</translation>
    </message>
    <message>
        <source>last entry</source>
        <translation>最后一个条目</translation>
    </message>
    <message>
        <source>index %1, term %2: the candidate&apos;s log is older</source>
        <translation>索引 %1，任期 %2：候选者的日志较旧</translation>
    </message>
    <message>
        <source>index %1, term %2: the candidate&apos;s log is up to date</source>
        <translation>索引 %1，任期 %2：候选者的日志足够新</translation>
    </message>
    <message>
        <source>State of the receiver %1</source>
        <translation>接收者 %1 的状态</translation>
    </message>
    <message>
        <source>currentTerm</source>
        <translation>currentTerm</translation>
    </message>
    <message>
        <source>server clock</source>
        <translation>服务器时钟</translation>
    </message>
    <message>
        <source>same as virtual time</source>
        <translation>与虚拟时间一致</translation>
    </message>
    <message>
        <source>%1 ahead of virtual time</source>
        <translation>比虚拟时间快 %1</translation>
    </message>
    <message>
        <source>%1 knows no leader</source>
        <translation>%1 不知道领导者</translation>
    </message>
    <message>
        <source>answered by %1</source>
        <translation>由 %1 回复</translation>
    </message>
    <message>
        <source>no: entry %1 is missing</source>
        <translation>否：缺少条目 %1</translation>
    </message>
    <message>
        <source>no: its entry there is of term %1, which starts at index %2</source>
        <translation>否：那里的条目属于任期 %1，该任期从索引 %2 开始</translation>
    </message>
    <message>
        <source>asks for a vote; its last entry is %1, of term %2</source>
        <translation>请求投票；它的最后一个条目是 %1，任期 %2</translation>
    </message>
    <message>
        <source>no: rejects it</source>
        <translation>否：拒绝</translation>
    </message>
    <message>
        <source>; it will be dropped: %1 was down</source>
        <translation>；将被丢弃：%1 当时宕机</translation>
    </message>
    <message>
        <source>; waits until you deliver it</source>
        <translation>；等待你送达</translation>
    </message>
    <message>
        <source>; election timer expires in %1</source>
        <translation>；选举计时器将在 %1 后到期</translation>
    </message>
    <message>
        <source>, %1 % dropped</source>
        <translation>，丢弃 %1 %</translation>
    </message>
    <message>
        <source>Client %1 has sent no command yet. It would ask %2</source>
        <translation>客户端 %1 还没有发送命令。它会询问 %2</translation>
    </message>
    <message>
        <source>no reply, asks %1</source>
        <translation>没有回复，询问 %1</translation>
    </message>
    <message>
        <source>full speed</source>
        <translation>全速</translation>
    </message>
    <message>
        <source>pre-candidate in term %1</source>
        <translation>任期 %1 的预候选者</translation>
    </message>
    <message>
        <source>tells it to take over the leadership</source>
        <translation>让它接管领导权</translation>
    </message>
    <message>
        <source>asks whether it would get a vote; its last entry is %1, of term %2</source>
        <translation>询问能否得到选票；其最后一个条目是 %1，任期 %2</translation>
    </message>
    <message>
        <source>yes: would give its vote</source>
        <translation>是：会投票给它</translation>
    </message>
    <message>
        <source>no: would reject it</source>
        <translation>否：会拒绝它</translation>
    </message>
    <message>
        <source>asks first</source>
        <translation>预投票中</translation>
    </message>
    <message>
        <source>a part of its snapshot, up to entry %1 of term %2</source>
        <translation>其快照的一块，直到任期 %2 的条目 %1</translation>
    </message>
    <message>
        <source>yes: has stored this part</source>
        <translation>是：已存储这一块</translation>
    </message>
    <message>
        <source>%1, snapshot of entries 1 to %2, the last one of term %3</source>
        <translation>%1，条目 1 到 %2 的快照，最后一个条目属于任期 %3</translation>
    </message>
    <message>
        <source>last command of %1: number %2</source>
        <translation>%1 的最后一条命令：编号 %2</translation>
    </message>
    <message>
        <source>done: the result is “%1”</source>
        <translation>完成：结果是“%1”</translation>
    </message>
    <message>
        <source>in force as soon as it is in a log</source>
        <translation>一进入日志就生效</translation>
    </message>
    <message>
        <source>members: %1</source>
        <translation>成员：%1</translation>
    </message>
    <message>
        <source>no reply</source>
        <translation>无回复</translation>
    </message>
    <message>
        <source>The log of %1 is unknown</source>
        <translation>%1 的日志未知</translation>
    </message>
    <message>
        <source>commitIndex %1, lastApplied %2</source>
        <translation>commitIndex %1，lastApplied %2</translation>
    </message>
    <message>
        <source>in the leader %1: matchIndex %2, nextIndex %3</source>
        <translation>在领导者 %1 中：matchIndex %2，nextIndex %3</translation>
    </message>
    <message>
        <source>no entries</source>
        <translation>没有条目</translation>
    </message>
    <message>
        <source>entries up to %1</source>
        <translation>条目直到 %1</translation>
    </message>
    <message>
        <source>not here</source>
        <translation>不在此处</translation>
    </message>
    <message>
        <source>term %1</source>
        <translation>任期 %1</translation>
    </message>
    <message>
        <source>written by %1 at %2 s</source>
        <translation>由 %1 于 %2 秒写入</translation>
    </message>
    <message>
        <source>Committed entries</source>
        <translation>已提交的条目</translation>
    </message>
    <message>
        <source>%1, entry %2</source>
        <translation>%1，条目 %2</translation>
    </message>
    <message>
        <source>Log of %1</source>
        <translation>%1 的日志</translation>
    </message>
    <message>
        <source>%1, %2 needed</source>
        <translation>%1，需要 %2</translation>
    </message>
    <message>
        <source>missing: it must reject the message</source>
        <translation>缺失：它必须拒绝该消息</translation>
    </message>
    <message>
        <source>in its snapshot, so it is committed</source>
        <translation>在它的快照中，所以已提交</translation>
    </message>
    <message>
        <source>term %1, not %2: it must reject the message</source>
        <translation>任期是 %1，不是 %2：它必须拒绝该消息</translation>
    </message>
    <message>
        <source>term %1, conflicts: it must be deleted with all later entries</source>
        <translation>任期 %1，冲突：必须连同之后的所有条目一起删除</translation>
    </message>
    <message>
        <source>%1: it must reject the candidate</source>
        <translation>%1：它必须拒绝该候选者</translation>
    </message>
    <message>
        <source>%1, newer: it must reject the message</source>
        <translation>%1，较新：它必须拒绝该消息</translation>
    </message>
    <message>
        <source>stopped</source>
        <translation>已停止</translation>
    </message>
    <message>
        <source>voted for %1</source>
        <translation>已投票给 %1</translation>
    </message>
    <message>
        <source>Disk</source>
        <translation>磁盘</translation>
    </message>
    <message>
        <source>election timeout %1</source>
        <translation>选举超时 %1</translation>
    </message>
    <message>
        <source>and %1 more</source>
        <translation>还有 %1 个</translation>
    </message>
    <message>
        <source>snapshot up to %1; the log ends at index %2 in term %3</source>
        <translation>快照直到 %1；日志结束于任期 %3 的索引 %2</translation>
    </message>
    <message>
        <source>How long can the answer take?</source>
        <translation>回复可能要等多久？</translation>
    </message>
    <message>
        <source>How long can it take to get a leader?</source>
        <translation>选出领导者可能要多久？</translation>
    </message>
    <message>
        <source>An answer after %1: was that luck?</source>
        <translation>%1 后得到回复：是运气吗？</translation>
    </message>
    <message>
        <source>A leader after %1: was that luck?</source>
        <translation>%1 后有了领导者：是运气吗？</translation>
    </message>
    <message>
        <source>terms of entries</source>
        <translation>各条目的任期</translation>
    </message>
    <message>
        <source>Bookmark: %1</source>
        <translation>书签：%1</translation>
    </message>
    <message>
        <source>; election timer is due</source>
        <translation>；选举计时器已到期</translation>
    </message>
    <message>
        <source>not in the answer</source>
        <translation>回复中没有</translation>
    </message>
    <message numerus="yes">
        <source>%n entries, the last %1 of term %2</source>
        <translation>
            <numerusform>%n 个条目，最后一个是任期 %2 的%1</numerusform>
        </translation>
    </message>
    <message>
        <source>: %1, as an earlier reply says</source>
        <translation>：%1，与之前的回复相同</translation>
    </message>
    <message>
        <source>: repeats %1</source>
        <translation>：重发 %1</translation>
    </message>
</context>
<context>
    <name>flotilla::PracticeCommands</name>
    <message>
        <source>All puzzles</source>
        <translation>全部谜题</translation>
    </message>
    <message>
        <source>Next puzzle</source>
        <translation>下一个谜题</translation>
    </message>
    <message>
        <source>Finish</source>
        <translation>完成</translation>
    </message>
    <message>
        <source>Your exercise is kept.</source>
        <translation>你的练习已保留。</translation>
    </message>
    <message>
        <source>Go back</source>
        <translation>返回</translation>
    </message>
    <message>
        <source>The no-op is turned off in this run: a new leader appends no entry of its own.</source>
        <translation>本次运行关闭了空操作：新的领导者不会追加自己的条目。</translation>
    </message>
</context>
<context>
    <name>flotilla::PracticeRoom</name>
    <message>
        <source>Cluster of the exercise</source>
        <translation>练习中的集群</translation>
    </message>
    <message>
        <source>Tab and the arrow keys select a server or an entry. {key:Return} chooses it.</source>
        <translation>用 Tab 和方向键选中服务器或条目，按 {key:Return} 选定。</translation>
    </message>
    <message>
        <source>‹ Assignment</source>
        <translation>‹ 作业</translation>
    </message>
    <message>
        <source>‹ All practice</source>
        <translation>‹ 全部练习</translation>
    </message>
    <message>
        <source>Return to the tasks of the assignment</source>
        <translation>回到作业的题目列表</translation>
    </message>
    <message>
        <source>Return to the list of lessons, questions and puzzles</source>
        <translation>回到课程、题目和谜题的列表</translation>
    </message>
</context>
<context>
    <name>flotilla::PredictionBox</name>
    <message>
        <source>Your prediction</source>
        <translation>你的预测</translation>
    </message>
    <message>
        <source>The answers follow below.</source>
        <translation>选项在下方。</translation>
    </message>
</context>
<context>
    <name>flotilla::Predictions</name>
    <message>
        <source>Yes</source>
        <translation>是</translation>
    </message>
    <message>
        <source>No</source>
        <translation>否</translation>
    </message>
    <message>
        <source> or </source>
        <translation> 或 </translation>
    </message>
    <message>
        <source>The answer: no server</source>
        <translation>答案：没有服务器</translation>
    </message>
    <message>
        <source>The answer: %1</source>
        <translation>答案：%1</translation>
    </message>
    <message>
        <source>✓ You were right: %1</source>
        <translation>✓ 你答对了：%1</translation>
    </message>
    <message>
        <source>✗ Not quite. The answer: %1</source>
        <translation>✗ 不对。答案：%1</translation>
    </message>
    <message>
        <source>Click the server that you predict</source>
        <translation>点击你预测的服务器</translation>
    </message>
    <message>
        <source>predict %1</source>
        <translation>预测 %1</translation>
    </message>
    <message>
        <source>On the page before: %1</source>
        <translation>上一页的问题：%1</translation>
    </message>
    <message>
        <source>✓ Your last answer was right</source>
        <translation>✓ 上一题你答对了</translation>
    </message>
    <message>
        <source>✗ Your last answer was wrong</source>
        <translation>✗ 上一题你答错了</translation>
    </message>
    <message>
        <source>%1. %2</source>
        <translation>%1。%2</translation>
    </message>
    <message>
        <source>The previous answer</source>
        <translation>上一题的答案</translation>
    </message>
</context>
<context>
    <name>flotilla::PreferencesDialog</name>
    <message>
        <source>Preferences</source>
        <translation>首选项</translation>
    </message>
    <message>
        <source>&amp;General</source>
        <translation>常规(&amp;G)</translation>
    </message>
    <message>
        <source>General</source>
        <translation>常规</translation>
    </message>
    <message>
        <source>&amp;Theme</source>
        <translation>主题(&amp;T)</translation>
    </message>
    <message>
        <source>Theme</source>
        <translation>主题</translation>
    </message>
    <message>
        <source>&amp;Colours of the terms</source>
        <translation>任期的颜色(&amp;C)</translation>
    </message>
    <message>
        <source>Colours of the terms</source>
        <translation>任期的颜色</translation>
    </message>
    <message>
        <source>Text &amp;size</source>
        <translation>文字大小(&amp;S)</translation>
    </message>
    <message>
        <source>Text size</source>
        <translation>文字大小</translation>
    </message>
    <message>
        <source>&amp;Language</source>
        <translation>语言(&amp;L)</translation>
    </message>
    <message>
        <source>Language</source>
        <translation>语言</translation>
    </message>
    <message>
        <source>The language changes when you restart Flotilla.</source>
        <translation>重新启动 Flotilla 后语言才会更改。</translation>
    </message>
    <message>
        <source>&amp;Durability of new runs</source>
        <translation>新运行的持久性(&amp;D)</translation>
    </message>
    <message>
        <source>Durability of new runs</source>
        <translation>新运行的持久性</translation>
    </message>
    <message>
        <source>Saved data survives the end of the program with both settings. With “Full” it also survives a power failure on a local drive, but the run is slower.</source>
        <translation>两种设置下，已保存的数据在程序结束后都还在。选择“完全”时，本地磁盘上的数据在断电后也还在，但运行较慢。</translation>
    </message>
    <message>
        <source>&amp;Keys</source>
        <translation>快捷键(&amp;K)</translation>
    </message>
    <message>
        <source>Close</source>
        <translation>关闭</translation>
    </message>
    <message>
        <source>%1 %</source>
        <translation>%1 %</translation>
    </message>
    <message>
        <source>Like the system</source>
        <translation>跟随系统</translation>
    </message>
    <message>
        <source>Full: wait until the disk has written</source>
        <translation>完全：等待磁盘写完</translation>
    </message>
    <message>
        <source>System: faster, not safe from a power failure</source>
        <translation>由系统决定：更快，但断电时可能丢失</translation>
    </message>
</context>
<context>
    <name>flotilla::Progress</name>
    <message>
        <source>%1 is damaged. Export your progress again.</source>
        <translation>%1 已损坏。请重新导出你的进度。</translation>
    </message>
    <message>
        <source>%1 is not a file of progress that this version can read. Choose a file made by “Export progress”.</source>
        <translation>%1 不是此版本能读取的进度文件。请选择由“导出进度”生成的文件。</translation>
    </message>
</context>
<context>
    <name>flotilla::ProgressCommands</name>
    <message>
        <source>Progress (*.json)</source>
        <translation>进度 (*.json)</translation>
    </message>
    <message>
        <source>Export progress</source>
        <translation>导出进度</translation>
    </message>
    <message>
        <source>Import progress</source>
        <translation>导入进度</translation>
    </message>
    <message>
        <source>All files (*)</source>
        <translation>所有文件 (*)</translation>
    </message>
    <message>
        <source>Your progress is saved as %1.</source>
        <translation>你的进度已保存为 %1。</translation>
    </message>
    <message>
        <source>%1 cannot be read: %2</source>
        <translation>无法读取 %1：%2</translation>
    </message>
    <message>
        <source>The file&apos;s progress is added to yours.</source>
        <translation>文件中的进度已并入你的进度。</translation>
    </message>
    <message>
        <source>Your progress already includes the file&apos;s.</source>
        <translation>你的进度已经包含文件中的进度。</translation>
    </message>
    <message>
        <source>Some of your work cannot be read</source>
        <translation>你的部分成果无法读取</translation>
    </message>
    <message>
        <source>%1 is damaged or cannot be read. Its readable part is used, so some progress or answers may be missing. Check your assignments before you hand them in.</source>
        <translation>%1 已损坏或无法读取。程序使用了其中可读的部分，因此可能缺少一些进度或答案。交答卷之前，请检查你的作业。</translation>
    </message>
    <message>
        <source>Your work is not stored</source>
        <translation>你的成果没有保存</translation>
    </message>
    <message>
        <source>Your latest answers, progress or logs are only in memory, because %1 cannot be written: %2.

They are lost when you close the window. Free some space or make the folder writable, and try again. You can also save your hand-in, or export your progress or logs, to another place.</source>
        <translation>你最新的答案、进度或日志只在内存中，因为无法写入 %1：%2。

关闭窗口后它们就会丢失。请腾出空间或让该文件夹可写，然后重试。你也可以把答卷保存到其他位置，或把进度、日志导出到其他位置。</translation>
    </message>
</context>
<context>
    <name>flotilla::PuzzlePane</name>
    <message>
        <source>Undo</source>
        <translation>撤销</translation>
    </message>
    <message>
        <source>Take back the last move ({UndoAct})</source>
        <translation>撤销上一步 ({UndoAct})</translation>
    </message>
    <message>
        <source>Hint</source>
        <translation>提示</translation>
    </message>
    <message>
        <source>Search for the best move from this position</source>
        <translation>搜索当前局面下的最佳一步</translation>
    </message>
    <message>
        <source>More</source>
        <translation>更多</translation>
    </message>
    <message>
        <source>Start again</source>
        <translation>重新开始</translation>
    </message>
    <message>
        <source>Watch these moves as a run</source>
        <translation>观看这些步骤的运行</translation>
    </message>
    <message>
        <source>Copy a link to this puzzle</source>
        <translation>复制此谜题的链接</translation>
    </message>
    <message>
        <source>Puzzle</source>
        <translation>谜题</translation>
    </message>
    <message>
        <source>Click a server or a waiting message to make a move</source>
        <translation>点击服务器或等待中的消息来走一步</translation>
    </message>
    <message>
        <source>choose a move</source>
        <translation>选择一步</translation>
    </message>
    <message>
        <source>You are the network and the failures. Nothing happens without your move.</source>
        <translation>你就是网络和故障。你不走，什么都不会发生。</translation>
    </message>
    <message>
        <source>Moves: %1</source>
        <translation>步数：%1</translation>
    </message>
    <message>
        <source>%1 · Par, the fewest possible: %2</source>
        <translation>%1 · 标准步数（最少）：%2</translation>
    </message>
    <message>
        <source>No move is left. Undo one.</source>
        <translation>已无步可走。请撤销一步。</translation>
    </message>
    <message>
        <source>Your move</source>
        <translation>轮到你了</translation>
    </message>
    <message>
        <source>Solved at par.</source>
        <translation>以标准步数解出。</translation>
    </message>
    <message>
        <source>Solved.</source>
        <translation>已解出。</translation>
    </message>
    <message>
        <source>Watch it as a run</source>
        <translation>观看运行</translation>
    </message>
    <message>
        <source>There is a shorter solution.</source>
        <translation>还有更短的解法。</translation>
    </message>
    <message>
        <source>Searching all moves…</source>
        <translation>正在搜索所有走法…</translation>
    </message>
    <message>
        <source>Stop searching</source>
        <translation>停止搜索</translation>
    </message>
    <message>
        <source>Play this move</source>
        <translation>走这一步</translation>
    </message>
    <message>
        <source>Moves to the goal from here: %1</source>
        <translation>从这里到目标还需 %1 步</translation>
    </message>
    <message>
        <source>No allowed moves lead from here to the goal.</source>
        <translation>从这里出发，允许的走法都到不了目标。</translation>
    </message>
    <message>
        <source>The search has found no way within its memory.</source>
        <translation>搜索在内存限制内没有找到解法。</translation>
    </message>
    <message>
        <source>Undo the last move</source>
        <translation>撤销上一步</translation>
    </message>
    <message>
        <source>The link to this puzzle is copied.</source>
        <translation>此谜题的链接已复制。</translation>
    </message>
    <message>
        <source>Back to the puzzle</source>
        <translation>回到谜题</translation>
    </message>
    <message>
        <source>Your moves so far</source>
        <translation>你已走的步骤</translation>
    </message>
    <message>
        <source>Reached: %1</source>
        <translation>已达成：%1</translation>
    </message>
    <message>
        <source>Goal: %1</source>
        <translation>目标：%1</translation>
    </message>
    <message>
        <source>%1 · Hints: %2</source>
        <translation>%1 · 提示：%2</translation>
    </message>
    <message>
        <source>Solved with hints.</source>
        <translation>借助提示解开了。</translation>
    </message>
    <message>
        <source>Open the puzzle again to solve it on your own.</source>
        <translation>重新打开这个谜题，试着独立解开它。</translation>
    </message>
    <message>
        <source>Hint (−1 point)</source>
        <translation>提示（−1 分）</translation>
    </message>
    <message>
        <source>No solution from here ends by move %1.</source>
        <translation>从这里出发的解法需要多于 %1 步。</translation>
    </message>
</context>
<context>
    <name>flotilla::QuizPane</name>
    <message>
        <source>%1 of %2 right</source>
        <translation>%2 题中答对 %1 题</translation>
    </message>
    <message>
        <source>%1 · %2 of %3</source>
        <translation>%1 · 第 %2 题，共 %3 题</translation>
    </message>
    <message>
        <source>The cluster runs until your next decision.</source>
        <translation>集群运行到你的下一个决定为止。</translation>
    </message>
    <message>
        <source>Meanwhile S2 follows Raft&apos;s rules without you.</source>
        <translation>在此期间，S2 自己按 Raft 的规则行事。</translation>
    </message>
    <message>
        <source>You decide for S2: its votes, its replies, what it deletes and what it commits. The real Raft judges each decision.</source>
        <translation>你替 S2 做决定：投票、回复、删除什么、提交什么。真正的 Raft 会评判每个决定。</translation>
    </message>
    <message>
        <source>%1 of %2 right at the first try</source>
        <translation>%2 题中有 %1 题一次答对</translation>
    </message>
    <message>
        <source>Finish</source>
        <translation>完成</translation>
    </message>
    <message>
        <source>Next question</source>
        <translation>下一题</translation>
    </message>
    <message>
        <source>Skip ahead</source>
        <translation>跳到下一页</translation>
    </message>
    <message>
        <source>Check</source>
        <translation>检查</translation>
    </message>
    <message>
        <source>Skip</source>
        <translation>跳过</translation>
    </message>
    <message>
        <source>Show the answer</source>
        <translation>显示答案</translation>
    </message>
    <message>
        <source>Try again</source>
        <translation>再试一次</translation>
    </message>
    <message>
        <source>Another round</source>
        <translation>再来一轮</translation>
    </message>
    <message>
        <source>Back to the question</source>
        <translation>回到题目</translation>
    </message>
    <message>
        <source>Edit these logs</source>
        <translation>编辑这些日志</translation>
    </message>
    <message>
        <source>Change the logs of this question, and see what follows. Your round is kept</source>
        <translation>修改这道题的日志，看看结果如何。本轮练习会保留</translation>
    </message>
    <message>
        <source>%1 · Review</source>
        <translation>%1 · 回顾</translation>
    </message>
    <message>
        <source>Choose a question to see it again, with its answer.</source>
        <translation>选择一道题，再看一遍题目和答案。</translation>
    </message>
    <message>
        <source>You have not answered it yet.</source>
        <translation>你还没有回答这道题。</translation>
    </message>
    <message>
        <source>Practise my mistakes</source>
        <translation>练习我的错题</translation>
    </message>
</context>
<context>
    <name>flotilla::RecentFiles</name>
    <message>
        <source>Open &amp;recent</source>
        <translation>打开最近的文件(&amp;R)</translation>
    </message>
    <message>
        <source>&amp;Clear this list</source>
        <translation>清空此列表(&amp;C)</translation>
    </message>
    <message>
        <source>Remove all names from this list and keep the files</source>
        <translation>从此列表中移除所有名称，文件保留</translation>
    </message>
</context>
<context>
    <name>flotilla::ReloadTracker</name>
    <message>
        <source>Your answers are kept, but the assignment is not. Open its file again.</source>
        <translation>你的答案已保留，但作业没有保留。请重新打开作业文件。</translation>
    </message>
    <message>
        <source>The trace “%1” was not kept. Open its file again.</source>
        <translation>跟踪文件“%1”没有保留。请重新打开其文件。</translation>
    </message>
    <message>
        <source>Your own actions in the lesson were not kept.</source>
        <translation>你在课程中自己做的操作没有保留。</translation>
    </message>
    <message>
        <source>The run is kept, but the pages of “%1” are not. Open it again to read them.</source>
        <translation>运行已保留，但“%1”的页面没有保留。如需阅读，请重新打开它。</translation>
    </message>
    <message>
        <source>The run is kept, but the rest of “%1” is not. Open it again to play it.</source>
        <translation>运行已保留，但“%1”的其余部分没有保留。如需播放，请重新打开它。</translation>
    </message>
</context>
<context>
    <name>flotilla::RepairButtons</name>
    <message>
        <source>Restart</source>
        <translation>重启</translation>
    </message>
    <message>
        <source>Restart %1</source>
        <translation>重启 %1</translation>
    </message>
    <message>
        <source>Release all</source>
        <translation>全部放行</translation>
    </message>
    <message>
        <source>Stop holding messages, and let them arrive</source>
        <translation>不再扣留消息，让它们到达</translation>
    </message>
    <message>
        <source>Heal</source>
        <translation>修复</translation>
    </message>
    <message>
        <source>Resume</source>
        <translation>恢复</translation>
    </message>
    <message>
        <source>Resume %1</source>
        <translation>恢复 %1</translation>
    </message>
</context>
<context>
    <name>flotilla::Role</name>
    <message>
        <source>S2 does not give its vote.</source>
        <translation>S2 不投票。</translation>
    </message>
    <message>
        <source>S2 gives its vote.</source>
        <translation>S2 投出它的票。</translation>
    </message>
    <message>
        <source>S2 does not accept the AppendEntries.</source>
        <translation>S2 不接受这条 AppendEntries。</translation>
    </message>
    <message>
        <source>S2 accepts the AppendEntries without comparing prevLogTerm.</source>
        <translation>S2 不比较 prevLogTerm 就接受了这条 AppendEntries。</translation>
    </message>
    <message>
        <source>S2 replies with success, although its log is not the sender&apos;s.</source>
        <translation>S2 回复成功，尽管它的日志与发送者的不同。</translation>
    </message>
    <message>
        <source>S2 keeps its conflicting entry %1, and replies with success.</source>
        <translation>S2 保留冲突的条目 %1，并回复成功。</translation>
    </message>
    <message>
        <source>S2 deletes entries without a conflict: here, all after index %1.</source>
        <translation>S2 在没有冲突时删除条目：这里是索引 %1 之后的全部条目。</translation>
    </message>
    <message>
        <source>S2 does not raise its commitIndex yet. Here the message is dropped to show that.</source>
        <translation>S2 暂不提高它的 commitIndex。这里用丢弃这条消息来表示。</translation>
    </message>
    <message>
        <source>S2 takes entry %1 for committed, and applies it.</source>
        <translation>S2 把条目 %1 当作已提交，并应用了它。</translation>
    </message>
    <message>
        <source>In the position of your decision, Flotilla found no harm. But a server cannot know whether its position is a harmless one.

Here is a short run of three servers that always decide as you did.</source>
        <translation>在你做决定的那个局面里，Flotilla 没有发现危害。但服务器无法知道自己的局面是否无害。

下面是一次简短的运行，其中三台服务器总是像你那样决定。</translation>
    </message>
    <message>
        <source>Your decision has led to this: %1.</source>
        <translation>你的决定导致了这样的结果：%1。</translation>
    </message>
    <message>
        <source>This mistake costs time, not safety. A server that always decided like this would never help the cluster to make progress.</source>
        <translation>这个错误耗费时间，但不危及安全。总是这样决定的服务器永远不会帮助集群取得进展。</translation>
    </message>
    <message>
        <source>Flotilla tried %1 ways to continue with up to %2 faults, and none violated a safety property. That proves nothing: a server cannot know whether its position is one of the harmless ones.</source>
        <translation>Flotilla 尝试了 %1 种最多含 %2 个故障的后续，都没有违反安全性质。这不能证明什么：服务器无法知道自己的局面是否无害。</translation>
    </message>
    <message>
        <source>Where your decision leads</source>
        <translation>你的决定的后果</translation>
    </message>
    <message>
        <source>This is the moment of your decision.</source>
        <translation>这就是你做决定的时刻。</translation>
    </message>
    <message>
        <source>Next step: %1.</source>
        <translation>下一步：%1。</translation>
    </message>
    <message>
        <source>You are S2</source>
        <translation>你是 S2</translation>
    </message>
    <message>
        <source>Right. %1</source>
        <translation>正确。%1</translation>
    </message>
    <message>
        <source>Raft decides differently.</source>
        <translation>Raft 的决定不同。</translation>
    </message>
    <message>
        <source>Watch where that leads</source>
        <translation>看看会有什么后果</translation>
    </message>
    <message>
        <source>Time is paused until you have decided.</source>
        <translation>在你做出决定之前，时间暂停。</translation>
    </message>
    <message>
        <source>%1 asks for your vote.</source>
        <translation>%1 请求你的投票。</translation>
    </message>
    <message>
        <source>Do you grant your vote?</source>
        <translation>你投票给它吗？</translation>
    </message>
    <message>
        <source>Refuse</source>
        <translation>拒绝</translation>
    </message>
    <message>
        <source>Grant</source>
        <translation>投票</translation>
    </message>
    <message>
        <source>%1 sends you an AppendEntries.</source>
        <translation>%1 向你发送了 AppendEntries。</translation>
    </message>
    <message>
        <source>What do you reply?</source>
        <translation>你如何回复？</translation>
    </message>
    <message>
        <source>Reject</source>
        <translation>拒绝</translation>
    </message>
    <message>
        <source>Success</source>
        <translation>成功</translation>
    </message>
    <message>
        <source>You accept the AppendEntries of %1. What do you delete?</source>
        <translation>你接受了 %1 的 AppendEntries。你要删除什么？</translation>
    </message>
    <message>
        <source>You accept the AppendEntries of %1. What is committed now?</source>
        <translation>你接受了 %1 的 AppendEntries。现在提交到哪里？</translation>
    </message>
    <message>
        <source>You lead, and %1 confirms entries.</source>
        <translation>你是领导者，%1 确认了条目。</translation>
    </message>
    <message>
        <source>S2 grants its vote.</source>
        <translation>S2 投出它的票。</translation>
    </message>
    <message>
        <source>S2 refuses.</source>
        <translation>S2 拒绝。</translation>
    </message>
    <message>
        <source>S2 replies with success.</source>
        <translation>S2 回复成功。</translation>
    </message>
    <message>
        <source>S2 rejects it.</source>
        <translation>S2 拒绝它。</translation>
    </message>
    <message>
        <source>S2 deletes from entry %1 on.</source>
        <translation>S2 删除从 %1 起的条目。</translation>
    </message>
    <message>
        <source>S2 deletes nothing.</source>
        <translation>S2 什么也不删除。</translation>
    </message>
    <message>
        <source>commitIndex stays %1.</source>
        <translation>commitIndex 仍是 %1。</translation>
    </message>
    <message>
        <source>commitIndex becomes %1.</source>
        <translation>commitIndex 变为 %1。</translation>
    </message>
    <message>
        <source>What is your commitIndex afterwards?</source>
        <translation>之后你的 commitIndex 是多少？</translation>
    </message>
    <message>
        <source>You: currentTerm %1, votedFor %2</source>
        <translation>你：currentTerm %1，votedFor %2</translation>
    </message>
    <message>
        <source>nobody</source>
        <translation>无</translation>
    </message>
    <message>
        <source>You: currentTerm %1, commitIndex %2</source>
        <translation>你：currentTerm %1，commitIndex %2</translation>
    </message>
    <message>
        <source>RequestVote of %1: term %2, lastLogIndex %3, lastLogTerm %4</source>
        <translation>%1 的 RequestVote：任期 %2，lastLogIndex %3，lastLogTerm %4</translation>
    </message>
    <message>
        <source>Your matchIndex with this reply: %1</source>
        <translation>算上这条回复，你的 matchIndex：%1</translation>
    </message>
    <message>
        <source>entry %1 of term %2</source>
        <translation>任期 %2 的条目 %1</translation>
    </message>
    <message>
        <source>AppendEntries of %1: term %2, prevLogIndex %3, prevLogTerm %4, leaderCommit %5. It carries %6.</source>
        <translation>%1 的 AppendEntries：任期 %2，prevLogIndex %3，prevLogTerm %4，leaderCommit %5。它携带：%6。</translation>
    </message>
    <message>
        <source>no entries</source>
        <translation>没有条目</translation>
    </message>
    <message>
        <source>The message is of term %1, and your term is %2. A server rejects every request of an earlier term (§5.1).</source>
        <translation>消息属于任期 %1，而你的任期是 %2。服务器拒绝一切来自更早任期的请求（§5.1）。</translation>
    </message>
    <message>
        <source>You have voted for %1 in term %2. With two votes of yours, this term could get two leaders (§5.2).</source>
        <translation>你在任期 %2 已投票给 %1。如果你投两票，这个任期就可能有两个领导者（§5.2）。</translation>
    </message>
    <message>
        <source>The log of %1 ends in term %2, and yours in term %3. The later term is more up to date, whatever the lengths (§5.4.1).</source>
        <translation>%1 的日志结束于任期 %2，你的结束于任期 %3。任期更晚的日志更新，与长度无关（§5.4.1）。</translation>
    </message>
    <message>
        <source>Both logs end in term %1, so the lengths decide (§5.4.1). The log of %2 ends at index %3, and yours at %4.</source>
        <translation>两份日志都结束于任期 %1，因此由长度决定（§5.4.1）。%2 的日志到索引 %3 为止，你的到 %4 为止。</translation>
    </message>
    <message>
        <source>You have not voted for another server in term %1.</source>
        <translation>你在任期 %1 还没有投票给别的服务器。</translation>
    </message>
    <message>
        <source>Your log ends at index %1, before prevLogIndex %2. The leader has to go back and send the missing entries (§5.3).</source>
        <translation>你的日志到索引 %1 为止，在 prevLogIndex %2 之前。领导者必须回退并发送缺少的条目（§5.3）。</translation>
    </message>
    <message>
        <source>Your entry %1 has term %2, but prevLogTerm is %3. Success would tell the leader that your log equals its own up to there (§5.3).</source>
        <translation>你的条目 %1 的任期是 %2，而 prevLogTerm 是 %3。回复成功就等于告诉领导者，到那里为止你的日志与它的相同（§5.3）。</translation>
    </message>
    <message>
        <source>Every log matches at prevLogIndex 0 (§5.3).</source>
        <translation>任何日志在 prevLogIndex 0 处都匹配（§5.3）。</translation>
    </message>
    <message>
        <source>Your entry %1 has term %2, which equals prevLogTerm (§5.3).</source>
        <translation>你的条目 %1 的任期是 %2，等于 prevLogTerm（§5.3）。</translation>
    </message>
    <message>
        <source>Term %1 is not earlier than yours.</source>
        <translation>任期 %1 不早于你的任期。</translation>
    </message>
    <message>
        <source>No new entry has another term than yours at its index. Only a conflict deletes entries: this message may be older than one that you have confirmed (Figure 2, §5.3).</source>
        <translation>没有哪个新条目的任期与你在同一索引处的不同。只有冲突才会删除条目：这条消息可能比你已确认的消息更旧（图 2，§5.3）。</translation>
    </message>
    <message>
        <source>Your entry %1 has term %2, and the new one term %3. You delete the first entry that conflicts, and all that follow it (§5.3).</source>
        <translation>你的条目 %1 的任期是 %2，新条目的任期是 %3。你删除第一个冲突的条目及其后的所有条目（§5.3）。</translation>
    </message>
    <message>
        <source>This message proves that your log equals the leader&apos;s up to index %1, and leaderCommit is %2. You take the smaller one, and commitIndex never goes back (Figure 2, §5.3).</source>
        <translation>这条消息证明你的日志到索引 %1 为止与领导者的相同，而 leaderCommit 是 %2。你取较小的那个，并且 commitIndex 从不后退（图 2，§5.3）。</translation>
    </message>
    <message>
        <source>As far as you know, no further entry is on three of the five servers. Only matchIndex and your own log count (§5.3).</source>
        <translation>据你所知，没有更多条目存在于五台服务器中的三台上。只有 matchIndex 和你自己的日志算数（§5.3）。</translation>
    </message>
    <message>
        <source>Entry %1 is of your term, and on a majority if you count yourself. That commits it, and all entries before it (§5.3, §5.4.2).</source>
        <translation>条目 %1 属于你的任期，算上你自己，它已在多数派上。因此它和之前的所有条目都被提交（§5.3，§5.4.2）。</translation>
    </message>
    <message>
        <source>Choose every entry of yours that you delete. “None” may be right.</source>
        <translation>请选出你要删除的每个条目。“一个也没有”也可能是正确答案。</translation>
    </message>
    <message>
        <source>commitIndex never falls.</source>
        <translation>commitIndex 从不减小。</translation>
    </message>
    <message>
        <source>Choose every entry of yours that you commit now. “None” may be right.</source>
        <translation>请选出你现在要提交的每个条目。“一个也没有”也可能是正确答案。</translation>
    </message>
    <message>
        <source>The log of %1 is empty, so yours is more up to date (§5.4.1).</source>
        <translation>%1 的日志为空，所以你的日志更新（§5.4.1）。</translation>
    </message>
    <message>
        <source>Entry %1 is on a majority, but it is of term %2, not of yours. Its copies alone do not commit it. It is committed together with an entry of your own term (§5.4.2).</source>
        <translation>条目 %1 已在多数派上，但它属于任期 %2，不是你的任期。仅凭副本数不能提交它。它要随你自己任期的条目一起提交（§5.4.2）。</translation>
    </message>
    <message>
        <source>%1 has applied entry %2 of term %3. %4 lacks that entry.</source>
        <translation>%1 已应用任期 %3 的条目 %2。%4 没有这个条目。</translation>
    </message>
    <message>
        <source>%1 restarts, which resets its commitIndex.</source>
        <translation>%1 重启，其 commitIndex 被重置。</translation>
    </message>
    <message>
        <source>%1 starts an election.</source>
        <translation>%1 发起选举。</translation>
    </message>
    <message>
        <source>%1 leads term %2. It appends an entry, and replicates its log.</source>
        <translation>%1 是任期 %2 的领导者。它追加一个条目，并复制自己的日志。</translation>
    </message>
    <message>
        <source>Entry %1 of term %2 is deleted from every log, although %3 has applied it.</source>
        <translation>任期 %2 的条目 %1 虽然已被 %3 应用，却从所有日志中被删除了。</translation>
    </message>
</context>
<context>
    <name>flotilla::Round</name>
    <message>
        <source>%1 · task %2 of %3</source>
        <translation>%1 · 第 %2 题，共 %3 题</translation>
    </message>
    <message>
        <source>%1 · your first answer counts</source>
        <translation>%1 · 以你的第一次回答为准</translation>
    </message>
    <message>
        <source>Questions · %1</source>
        <translation>题目 · %1</translation>
    </message>
    <message>
        <source>Your mistakes · %1</source>
        <translation>你的错题 · %1</translation>
    </message>
</context>
<context>
    <name>flotilla::RoundReview</name>
    <message>
        <source>Skipped</source>
        <translation>已跳过</translation>
    </message>
    <message>
        <source>Your answer: %1</source>
        <translation>你的答案：%1</translation>
    </message>
</context>
<context>
    <name>flotilla::RowCopier</name>
    <message>
        <source>Copy all rows, with their commands whole</source>
        <translation>复制所有行，命令完整保留</translation>
    </message>
    <message>
        <source>Copy &amp;all</source>
        <translation>全部复制(&amp;A)</translation>
    </message>
    <message>
        <source>&amp;Copy</source>
        <translation>复制(&amp;C)</translation>
    </message>
    <message>
        <source>Copy the selected rows, with tabs between their columns</source>
        <translation>复制选中的行，各列之间用制表符分隔</translation>
    </message>
</context>
<context>
    <name>flotilla::RulesPanel</name>
    <message>
        <source>Rules of Raft</source>
        <translation>Raft 的规则</translation>
    </message>
    <message>
        <source>Disable a rule and see which safety property is violated.</source>
        <translation>关闭一条规则，看看哪个安全性质被违反。</translation>
    </message>
    <message>
        <source>Findings</source>
        <translation>检查结果</translation>
    </message>
    <message>
        <source>Safety</source>
        <translation>安全性</translation>
    </message>
</context>
<context>
    <name>flotilla::RunFinder</name>
    <message>
        <source>Searching for a run that violates a property. %1 runs tried, %2 hours of virtual time.</source>
        <translation>正在搜索违反某个性质的运行。已尝试 %1 次运行，共 %2 小时虚拟时间。</translation>
    </message>
    <message>
        <source>%1 is violated after %2 events. Looking for a shorter run: %3 events so far.</source>
        <translation>%1 在 %2 个事件后被违反。正在寻找更短的运行：目前 %3 个事件。</translation>
    </message>
    <message>
        <source>No property was violated in %1 runs: %2 hours of virtual time, %3 crashes, %4 partitions.</source>
        <translation>%1 次运行中没有性质被违反：共 %2 小时虚拟时间、%3 次崩溃、%4 次分区。</translation>
    </message>
    <message>
        <source>Searching for a run that violates a property …</source>
        <translation>正在搜索违反某个性质的运行……</translation>
    </message>
    <message>
        <source>%1 is violated</source>
        <translation>%1 被违反</translation>
    </message>
    <message>
        <source>%1 is violated: %2. The run was shortened from %4 events to %3.</source>
        <translation>%1 被违反：%2。该运行已从 %4 个事件缩短为 %3 个。</translation>
    </message>
    <message>
        <source>All rules are on, so no violation is expected. %1 runs tried, %2 hours of virtual time.</source>
        <translation>所有规则都已启用，预计不会出现违反。已尝试 %1 次运行，共 %2 小时虚拟时间。</translation>
    </message>
    <message>
        <source>%1 is violated: %2. With %3 servers, this takes only %4 moves.</source>
        <translation>%1被违反：%2。在 %3 台服务器上，这只需要 %4 步。</translation>
    </message>
    <message>
        <source>Searching for a shortest run with %1 servers. Runs up to move %2 are checked, %3 states.</source>
        <translation>正在搜索 %1 台服务器的最短运行。已检查不超过 %2 步的运行，共 %3 个状态。</translation>
    </message>
</context>
<context>
    <name>flotilla::RunNotes</name>
    <message>
        <source>the folder %1 is gone</source>
        <translation>文件夹 %1 已不存在</translation>
    </message>
</context>
<context>
    <name>flotilla::RunNotices</name>
    <message>
        <source>%1 stays down: %2</source>
        <translation>%1 无法启动：%2</translation>
    </message>
    <message>
        <source>Rebuild it from the leader</source>
        <translation>从领导者重建它</translation>
    </message>
    <message>
        <source>External clients can connect now: flotilla-cli client 127.0.0.1:%1</source>
        <translation>外部客户端现在可以连接：flotilla-cli client 127.0.0.1:%1</translation>
    </message>
    <message>
        <source>The lesson waits for you. Time continues when you do its task.</source>
        <translation>课程在等你。完成它的任务后，时间才会继续。</translation>
    </message>
    <message>
        <source>Step has let the servers run ahead. The picture showed %1 s, but your action takes effect at about %2 s.</source>
        <translation>“单步”已让服务器先行运行。画面显示的是 %1 秒，但你的操作约在 %2 秒生效。</translation>
    </message>
    <message>
        <source>The change “%1” is lost. %2 has given it up.</source>
        <translation>变更“%1”已丢失。%2 已放弃它。</translation>
    </message>
    <message>
        <source>The change “%1” waits until %2 has committed an entry of its term. Send a command.</source>
        <translation>变更“%1”要等到 %2 提交本任期的条目之后。请发送一条命令。</translation>
    </message>
    <message>
        <source>The change “%1” is lost. %2 did not commit it in term %3, and the leader of term %4 does not continue it.</source>
        <translation>变更“%1”已丢失。%2 未能在任期 %3 提交它，任期 %4 的领导者也不会继续它。</translation>
    </message>
    <message>
        <source>Add %1 again</source>
        <translation>再次添加 %1</translation>
    </message>
</context>
<context>
    <name>flotilla::RunOpener</name>
    <message>
        <source>Continue it</source>
        <translation>继续运行</translation>
    </message>
    <message>
        <source>The run has stopped: %1</source>
        <translation>运行已停止：%1</translation>
    </message>
    <message>
        <source>New cluster</source>
        <translation>新建集群</translation>
    </message>
    <message>
        <source>Your lesson is kept at page %1.</source>
        <translation>你的课程保留在第 %1 页。</translation>
    </message>
    <message>
        <source>Your run is kept: %1.</source>
        <translation>你的运行已保留：%1。</translation>
    </message>
    <message>
        <source>Back to your run</source>
        <translation>回到你的运行</translation>
    </message>
    <message>
        <source>Continue the run</source>
        <translation>继续这个运行</translation>
    </message>
    <message>
        <source>Your last run is kept: %1.</source>
        <translation>你上次的运行已保留：%1。</translation>
    </message>
    <message>
        <source>The folder %1 keeps its earlier run. This one is stored in %2.</source>
        <translation>文件夹 %1 保留其中之前的运行。此运行保存在 %2。</translation>
    </message>
    <message>
        <source>The folder %1 stays as it is. This run is stored in %2.</source>
        <translation>文件夹 %1 保持不变。此运行保存在 %2。</translation>
    </message>
    <message>
        <source>Open the earlier run</source>
        <translation>打开之前的运行</translation>
    </message>
    <message>
        <source>The run in %1 is open already.</source>
        <translation>%1 中的运行已经打开。</translation>
    </message>
    <message>
        <source>The trace that was open before is kept.</source>
        <translation>此前打开的跟踪文件已保留。</translation>
    </message>
    <message>
        <source>The run cannot start: %1</source>
        <translation>运行无法开始：%1</translation>
    </message>
    <message>
        <source>Run in memory</source>
        <translation>在内存中运行</translation>
    </message>
    <message>
        <source>Your etcd run is paused, and kept until you leave another run.</source>
        <translation>你的 etcd 运行已暂停，并会保留到你离开另一次运行为止。</translation>
    </message>
    <message>
        <source>Back to the trace</source>
        <translation>回到跟踪文件</translation>
    </message>
    <message>
        <source>Back to the lesson</source>
        <translation>回到课程</translation>
    </message>
    <message>
        <source>Back to the example</source>
        <translation>回到示例</translation>
    </message>
    <message>
        <source>The example is kept: %1.</source>
        <translation>示例已保留：%1。</translation>
    </message>
    <message>
        <source>Back to &amp;your run</source>
        <translation>回到你的运行(&amp;Y)</translation>
    </message>
    <message>
        <source>Back to &amp;your earlier run</source>
        <translation>回到你之前的运行(&amp;Y)</translation>
    </message>
    <message>
        <source>Back to “%1”</source>
        <translation>回到“%1”</translation>
    </message>
    <message>
        <source>Your last run is open in another window or tab, so this is a new run.</source>
        <translation>你上次的运行已在另一个窗口或标签页中打开，因此这是一次新的运行。</translation>
    </message>
</context>
<context>
    <name>flotilla::RunUntil</name>
    <message>
        <source>The clock has passed %1. Type a later time, or click the timeline to go back.</source>
        <translation>时钟已过 %1。请输入更晚的时间，或点击时间线返回。</translation>
    </message>
    <message>
        <source>The clock has reached %1.</source>
        <translation>时钟已到达 %1。</translation>
    </message>
    <message>
        <source>Searching the history: %1</source>
        <translation>正在搜索历史：%1</translation>
    </message>
    <message>
        <source>Searching the history</source>
        <translation>正在搜索历史</translation>
    </message>
    <message>
        <source>%1 of virtual time searched</source>
        <translation>已搜索 %1 虚拟时间</translation>
    </message>
    <message>
        <source>The condition is met now, at %1.</source>
        <translation>条件现在就满足，时刻 %1。</translation>
    </message>
    <message>
        <source>The condition is met at %1, after %2 of virtual time.</source>
        <translation>条件在 %1 满足，经过了 %2 虚拟时间。</translation>
    </message>
</context>
<context>
    <name>flotilla::SafetyPanel</name>
    <message>
        <source>Safety properties</source>
        <translation>安全性质</translation>
    </message>
    <message>
        <source>%1 s: %2</source>
        <translation>%1 秒：%2</translation>
    </message>
    <message>
        <source>1 property is violated. Click it to see the event.</source>
        <translation>1 个性质被违反。点击可查看该事件。</translation>
    </message>
    <message>
        <source>%1 properties are violated. Click one to see the event.</source>
        <translation>%1 个性质被违反。点击可查看该事件。</translation>
    </message>
    <message>
        <source>Checked after every event. %1 properties are satisfied.</source>
        <translation>每个事件之后都会检查。%1 个性质满足。</translation>
    </message>
    <message>
        <source>This is a trace. The panel shows the violations that it records.</source>
        <translation>这是一份跟踪文件。此面板显示其中记录的违反。</translation>
    </message>
    <message>
        <source>Nothing is checked, because messages and logs are not known.</source>
        <translation>消息和日志未知，因此不作检查。</translation>
    </message>
    <message>
        <source>Not checked for a power failure: saves end in the cache.</source>
        <translation>断电时不检查：写入只到达缓存。</translation>
    </message>
    <message>
        <source>No violation was found, but not everything was checked.</source>
        <translation>没有发现违反，但并非全部都检查过。</translation>
    </message>
</context>
<context>
    <name>flotilla::SavingWords</name>
    <message>
        <source>a save takes</source>
        <translation>一次持久化需要</translation>
    </message>
    <message>
        <source>%1, and blocks the server</source>
        <translation>%1，并阻塞服务器</translation>
    </message>
    <message>
        <source>cache flushed every</source>
        <translation>缓存刷盘间隔</translation>
    </message>
    <message>
        <source>damaged</source>
        <translation>已损坏</translation>
    </message>
    <message>
        <source>on disk</source>
        <translation>已落盘</translation>
    </message>
    <message>
        <source>term %1, log up to %2</source>
        <translation>任期 %1，日志到 %2</translation>
    </message>
    <message>
        <source>only in the cache</source>
        <translation>只在缓存中</translation>
    </message>
    <message>
        <source>%1, for another %2</source>
        <translation>%1，还要 %2</translation>
    </message>
    <message>
        <source>blocked while it saves</source>
        <translation>持久化期间被阻塞</translation>
    </message>
    <message>
        <source>being saved</source>
        <translation>正在持久化</translation>
    </message>
    <message>
        <source>only in memory</source>
        <translation>只在内存中</translation>
    </message>
    <message>
        <source>waits for the save</source>
        <translation>等待持久化</translation>
    </message>
    <message>
        <source>%1 for %2</source>
        <translation>发给 %2 的 %1</translation>
    </message>
    <message>
        <source>%1: %2</source>
        <translation>%1：%2</translation>
    </message>
    <message>
        <source>unreadable</source>
        <translation>无法读取</translation>
    </message>
</context>
<context>
    <name>flotilla::Session</name>
    <message>
        <source>That run was not on the disk, and its state is lost.</source>
        <translation>该运行不在磁盘上，其状态已丢失。</translation>
    </message>
    <message>
        <source>The members are starting. Try again in a moment.</source>
        <translation>成员正在启动。请稍后再试。</translation>
    </message>
    <message>
        <source>This cluster cannot continue from the history. Press “Live” to act on the live cluster, or go back to a mark in the panel “Terminal”.</source>
        <translation>此集群无法从历史继续。按“实时”操作实时集群，或在“终端”面板中回到某个标记。</translation>
    </message>
    <message>
        <source>This cluster cannot continue from the history. Press “Live” to act on the live cluster.</source>
        <translation>此集群无法从历史继续。按“实时”可操作实时集群。</translation>
    </message>
    <message>
        <source>The current branch and the branches it started from cannot be deleted. Switch to another branch first.</source>
        <translation>不能删除当前分支及其上游分支。请先切换到另一个分支。</translation>
    </message>
    <message>
        <source>The trace ends here. Use the timeline to go back.</source>
        <translation>跟踪文件到此结束。可以在时间线上回看。</translation>
    </message>
    <message>
        <source>The condition cannot be met: no event is scheduled.</source>
        <translation>条件无法满足：没有安排任何事件。</translation>
    </message>
    <message>
        <source>It did not happen within %1.</source>
        <translation>在 %1 内没有发生。</translation>
    </message>
    <message>
        <source>You cannot %1: %2</source>
        <translation>你不能%1：%2</translation>
    </message>
    <message>
        <source>the next page</source>
        <translation>下一页</translation>
    </message>
</context>
<context>
    <name>flotilla::ShortcutEditor</name>
    <message>
        <source>Find a command or a key</source>
        <translation>查找命令或按键</translation>
    </message>
    <message>
        <source>Commands and their keys</source>
        <translation>命令及其按键</translation>
    </message>
    <message>
        <source>New key for the selected command</source>
        <translation>所选命令的新按键</translation>
    </message>
    <message>
        <source>&amp;No key</source>
        <translation>无按键(&amp;N)</translation>
    </message>
    <message>
        <source>Remove the key of the selected command</source>
        <translation>移除所选命令的按键</translation>
    </message>
    <message>
        <source>&amp;Reset</source>
        <translation>重置(&amp;R)</translation>
    </message>
    <message>
        <source>Restore the default key of the selected command</source>
        <translation>恢复所选命令的默认按键</translation>
    </message>
    <message>
        <source>&amp;Use it here</source>
        <translation>用在这里(&amp;U)</translation>
    </message>
    <message>
        <source>Assign the key to this command instead of the other one</source>
        <translation>把按键分配给此命令，而不是另一个命令</translation>
    </message>
    <message>
        <source>Reset &amp;all keys</source>
        <translation>重置所有按键(&amp;A)</translation>
    </message>
    <message>
        <source>Restore the default keys of all commands</source>
        <translation>恢复所有命令的默认按键</translation>
    </message>
    <message>
        <source>Command</source>
        <translation>命令</translation>
    </message>
    <message>
        <source>Key</source>
        <translation>按键</translation>
    </message>
    <message>
        <source>Menu</source>
        <translation>菜单键</translation>
    </message>
    <message>
        <source>Default: %1</source>
        <translation>默认：%1</translation>
    </message>
    <message>
        <source>Press the key for “%1”:</source>
        <translation>请按下用于“%1”的按键：</translation>
    </message>
    <message>
        <source>Choose a command to change its key.</source>
        <translation>选择一个命令来更改它的按键。</translation>
    </message>
    <message>
        <source>%1 is already the key for “%2”. Choose another key, or press “Use it here”.</source>
        <translation>%1 已经是“%2”的按键。请另选一个按键，或按“用在这里”。</translation>
    </message>
</context>
<context>
    <name>flotilla::SidePanel</name>
    <message>
        <source>More</source>
        <translation>更多</translation>
    </message>
    <message>
        <source>Faults</source>
        <translation>故障</translation>
    </message>
    <message>
        <source>Crash the leader, partition or slow the network, change the timing, or break a rule</source>
        <translation>让领导者崩溃，让网络分区或变慢，修改时间参数，或者打破规则</translation>
    </message>
</context>
<context>
    <name>flotilla::SituationExports</name>
    <message>
        <source>As &amp;text</source>
        <translation>作为文本(&amp;T)</translation>
    </message>
    <message>
        <source>The logs are copied as text.</source>
        <translation>日志已复制为文本。</translation>
    </message>
    <message>
        <source>As a &amp;Markdown table</source>
        <translation>作为 Markdown 表格(&amp;M)</translation>
    </message>
    <message>
        <source>The logs are copied as a Markdown table.</source>
        <translation>日志已复制为 Markdown 表格。</translation>
    </message>
    <message>
        <source>As a &amp;link</source>
        <translation>作为链接(&amp;L)</translation>
    </message>
    <message>
        <source>As a &amp;figure</source>
        <translation>作为插图(&amp;F)</translation>
    </message>
    <message>
        <source>The figure is copied.</source>
        <translation>插图已复制。</translation>
    </message>
    <message>
        <source>&amp;Figure…</source>
        <translation>插图(&amp;F)…</translation>
    </message>
    <message>
        <source>Figure with &amp;answers…</source>
        <translation>带答案的插图(&amp;A)…</translation>
    </message>
    <message>
        <source>&amp;Text or Markdown…</source>
        <translation>文本或 Markdown(&amp;T)…</translation>
    </message>
    <message>
        <source>The link to these logs is copied.</source>
        <translation>指向这些日志的链接已复制。</translation>
    </message>
    <message>
        <source>Export the logs</source>
        <translation>导出日志</translation>
    </message>
    <message>
        <source>SVG, sharp at every size (*.svg)</source>
        <translation>SVG，任意缩放都清晰 (*.svg)</translation>
    </message>
    <message>
        <source>PDF, one page (*.pdf)</source>
        <translation>PDF，单页 (*.pdf)</translation>
    </message>
    <message>
        <source>PNG (*.png)</source>
        <translation>PNG 图片 (*.png)</translation>
    </message>
    <message>
        <source>Text (*.txt)</source>
        <translation>文本 (*.txt)</translation>
    </message>
    <message>
        <source>Markdown table (*.md)</source>
        <translation>Markdown 表格 (*.md)</translation>
    </message>
    <message>
        <source>Correct the text first: it cannot be read.</source>
        <translation>文本无法读取，请先更正。</translation>
    </message>
</context>
<context>
    <name>flotilla::SituationPane</name>
    <message>
        <source>Your own logs</source>
        <translation>分析你的日志</translation>
    </message>
    <message>
        <source>Logs as text</source>
        <translation>文本形式的日志</translation>
    </message>
    <message>
        <source>A line for each server, such as S1: 1 1 2</source>
        <translation>每台服务器一行，例如 S1: 1 1 2</translation>
    </message>
    <message>
        <source>Add server</source>
        <translation>添加服务器</translation>
    </message>
    <message>
        <source>Can these logs exist?</source>
        <translation>这些日志可能存在吗？</translation>
    </message>
    <message>
        <source>Watch how</source>
        <translation>观看过程</translation>
    </message>
    <message>
        <source>Play a run from empty logs to these</source>
        <translation>播放从空日志到这些日志的运行</translation>
    </message>
    <message>
        <source>Watch it commit</source>
        <translation>观看它被提交</translation>
    </message>
    <message>
        <source>Watch it vanish</source>
        <translation>观看它消失</translation>
    </message>
    <message>
        <source>Who can win the next election?</source>
        <translation>谁能赢得下一次选举？</translation>
    </message>
    <message>
        <source>Play from here</source>
        <translation>从这里开始运行</translation>
    </message>
    <message>
        <source>Copy</source>
        <translation>复制</translation>
    </message>
    <message>
        <source>Export</source>
        <translation>导出</translation>
    </message>
    <message>
        <source>Paste or type some logs.</source>
        <translation>请粘贴或输入日志。</translation>
    </message>
    <message>
        <source>The text cannot be read.</source>
        <translation>无法读取文本。</translation>
    </message>
    <message>
        <source>These logs are not judged.</source>
        <translation>这些日志未被判定。</translation>
    </message>
    <message>
        <source>Searching…</source>
        <translation>正在搜索…</translation>
    </message>
    <message>
        <source>Restart %1</source>
        <translation>重启 %1</translation>
    </message>
    <message>
        <source>Crash %1</source>
        <translation>使 %1 崩溃</translation>
    </message>
    <message>
        <source>Make follower</source>
        <translation>设为跟随者</translation>
    </message>
    <message>
        <source>Make leader</source>
        <translation>设为领导者</translation>
    </message>
    <message>
        <source>Remove %1</source>
        <translation>移除 %1</translation>
    </message>
    <message>
        <source>Watch %1 win</source>
        <translation>观看 %1 获胜</translation>
    </message>
    <message>
        <source>Watch %1 try</source>
        <translation>观看 %1 尝试</translation>
    </message>
    <message>
        <source>%1, free cell at index %2</source>
        <translation>%1，索引 %2 处的空单元格</translation>
    </message>
    <message>
        <source>%1, index %2, term %3</source>
        <translation>%1，索引 %2，任期 %3</translation>
    </message>
    <message>
        <source>Back to your logs</source>
        <translation>返回你的日志</translation>
    </message>
    <message>
        <source>Replace your logs</source>
        <translation>替换你的日志</translation>
    </message>
    <message>
        <source>Store these logs in place of the ones that you had</source>
        <translation>保存这些日志，取代你原有的日志</translation>
    </message>
    <message>
        <source>These logs are not stored. Yours are kept.</source>
        <translation>这些日志没有保存。你原有的日志仍然保留。</translation>
    </message>
    <message>
        <source>Use the other reading</source>
        <translation>采用另一种读法</translation>
    </message>
    <message>
        <source>Replace the text by the logs of the other reading</source>
        <translation>用另一种读法的日志替换文本</translation>
    </message>
    <message>
        <source>Add the third server</source>
        <translation>添加第三台服务器</translation>
    </message>
    <message>
        <source>Start a live cluster with these logs, and with the no-op of new leaders turned off</source>
        <translation>用这些日志启动实时集群，并关闭新领导者的空操作</translation>
    </message>
    <message>
        <source>Use this reading</source>
        <translation>采用这种读法</translation>
    </message>
    <message>
        <source>Confirm that the drawn logs are those of the text</source>
        <translation>确认画出的日志与文本一致</translation>
    </message>
    <message>
        <source>Which reading do you mean?</source>
        <translation>你指的是哪种解读？</translation>
    </message>
    <message>
        <source>Raft cannot produce the logs as they are drawn here, so you may mean the other reading. Choose one to get the answers.</source>
        <translation>Raft 不可能产生这里画出的日志，所以你指的可能是另一种解读。请选择一种以查看答案。</translation>
    </message>
</context>
<context>
    <name>flotilla::SituationStage</name>
    <message>
        <source>Table of logs</source>
        <translation>日志表</translation>
    </message>
    <message>
        <source>Each number is the term of an entry. Click a cell and type.</source>
        <translation>每个数字是一个条目的任期。点击单元格即可输入。</translation>
    </message>
</context>
<context>
    <name>flotilla::SlideExport</name>
    <message>
        <source>There are no slides yet, since nothing has happened. Play the run first.</source>
        <translation>还没有发生任何事，所以没有幻灯片。请先播放这次运行。</translation>
    </message>
    <message>
        <source>This run needs more than %1 slides.</source>
        <translation>这次运行需要的幻灯片超过 %1 页。</translation>
    </message>
    <message>
        <source>The visible range has no step and no bookmark.</source>
        <translation>可见范围内没有步骤，也没有书签。</translation>
    </message>
    <message>
        <source>The visible range needs more than %1 slides.</source>
        <translation>可见范围需要的幻灯片超过 %1 页。</translation>
    </message>
    <message>
        <source>Turn the mouse wheel on the timeline to zoom to a part.</source>
        <translation>在时间线上滚动鼠标滚轮，可放大其中一段。</translation>
    </message>
    <message>
        <source>Export the visible range</source>
        <translation>导出可见范围</translation>
    </message>
    <message>
        <source>Export slides</source>
        <translation>导出幻灯片</translation>
    </message>
    <message>
        <source>and %1 more</source>
        <translation>以及另外 %1 个</translation>
    </message>
    <message>
        <source>It lacks the branches that have no name and no bookmark: %1.</source>
        <translation>其中不含既没有名称也没有书签的分支：%1。</translation>
    </message>
    <message>
        <source>Which pages should the slides have?</source>
        <translation>幻灯片应包含哪些页？</translation>
    </message>
    <message>
        <source>over %1 pages</source>
        <translation>超过 %1 页</translation>
    </message>
    <message>
        <source>1 page</source>
        <translation>1 页</translation>
    </message>
    <message>
        <source>%1 pages</source>
        <translation>%1 页</translation>
    </message>
    <message>
        <source>&amp;Bookmarks only (%1)</source>
        <translation>仅书签(&amp;B)（%1）</translation>
    </message>
    <message>
        <source>&amp;Every step (%1)</source>
        <translation>每个步骤(&amp;E)（%1）</translation>
    </message>
    <message>
        <source>PDF (*.pdf)</source>
        <translation>PDF (*.pdf)</translation>
    </message>
</context>
<context>
    <name>flotilla::SpeedSlider</name>
    <message>
        <source>Left is slower, right is faster. The notch is the normal pace</source>
        <translation>向左更慢，向右更快。刻度处是正常速度</translation>
    </message>
</context>
<context>
    <name>flotilla::StartCard</name>
    <message>
        <source>Begin</source>
        <translation>开始</translation>
    </message>
    <message>
        <source>Learn Raft step by step</source>
        <translation>从头学习 Raft</translation>
    </message>
    <message>
        <source>Open the first lesson</source>
        <translation>打开第一课</translation>
    </message>
    <message>
        <source>Watch Raft at work</source>
        <translation>观看 Raft 运行</translation>
    </message>
    <message>
        <source>Ask a question…</source>
        <translation>提个问题…</translation>
    </message>
    <message>
        <source>These are real servers on this computer. Each has its own thread, TCP port and SQLite file.</source>
        <translation>这些是这台电脑上真实运行的服务器。每台都有自己的线程、TCP 端口和 SQLite 文件。</translation>
    </message>
    <message>
        <source>The pace “normal” is slow motion.</source>
        <translation>“正常”速度是慢动作。</translation>
    </message>
</context>
<context>
    <name>flotilla::StatusLine</name>
    <message>
        <source>Folder</source>
        <translation>文件夹</translation>
    </message>
    <message>
        <source>The files of the run are in this folder.</source>
        <translation>运行的文件在这个文件夹中。</translation>
    </message>
    <message>
        <source>none yet</source>
        <translation>尚无</translation>
    </message>
    <message>
        <source>A recording: no servers are running</source>
        <translation>记录：没有服务器在运行</translation>
    </message>
    <message>
        <source>Differs from the reference simulation: %1</source>
        <translation>与参考模拟不同：%1</translation>
    </message>
    <message>
        <source>1 event checked</source>
        <translation>已核对 1 个事件</translation>
    </message>
    <message>
        <source>%1 events checked</source>
        <translation>已核对 %1 个事件</translation>
    </message>
    <message>
        <source>%1 was violated at %2 s: %3</source>
        <translation>%1 在 %2 s 被违反：%3</translation>
    </message>
    <message>
        <source>Hash of the run</source>
        <translation>运行的哈希</translation>
    </message>
    <message>
        <source>A hash of all events so far. The same run has the same hash on every machine and at every speed.</source>
        <translation>到目前为止所有事件的哈希。相同的运行在任何机器、任何速度下都有相同的哈希。</translation>
    </message>
    <message>
        <source>All servers run in one thread, without sockets and files. Real servers handle the same events in the same order. Click to see the run&apos;s hash.</source>
        <translation>所有服务器在一个线程中运行，没有套接字和文件。真实服务器以相同顺序处理相同事件。点击可查看运行的哈希值。</translation>
    </message>
    <message>
        <source>Simulated servers</source>
        <translation>模拟的服务器</translation>
    </message>
    <message>
        <source>Click to see where the files of this run are.</source>
        <translation>点击查看本次运行的文件位置。</translation>
    </message>
    <message>
        <source>The rule “%1” was broken at %2 s: %3</source>
        <translation>规则“%1”在 %2 s 被违反：%3</translation>
    </message>
    <message>
        <source>At %2 s, %1: %3</source>
        <translation>%2 秒时，%1：%3</translation>
    </message>
    <message>
        <source>Ask a question…</source>
        <translation>提个问题…</translation>
    </message>
    <message>
        <source>Ask…</source>
        <translation>提问…</translation>
    </message>
    <message>
        <source>What is checked</source>
        <translation>核对的内容</translation>
    </message>
    <message>
        <source>A reference simulation repeats each event without threads, sockets and files. The real servers must reach the same state.</source>
        <translation>参考模拟在没有线程、套接字和文件的情况下重复每个事件。真实服务器必须达到相同的状态。</translation>
    </message>
    <message>
        <source>Show the checks of Raft&apos;s safety properties</source>
        <translation>查看对 Raft 安全性质的检查</translation>
    </message>
    <message>
        <source>The reference simulation repeats the run without sockets and files. Both must have the same state after every event. Click to see what is checked, and the run&apos;s hash and folder.</source>
        <translation>参考模拟在没有套接字和文件的情况下重复此运行。每个事件之后二者的状态必须相同。点击可查看核对的内容，以及运行的哈希和文件夹。</translation>
    </message>
</context>
<context>
    <name>flotilla::StoryModel</name>
    <message>
        <source>current step</source>
        <translation>当前步骤</translation>
    </message>
    <message>
        <source>term %1</source>
        <translation>任期 %1</translation>
    </message>
    <message>
        <source>unfolded</source>
        <translation>已展开</translation>
    </message>
    <message>
        <source>folded</source>
        <translation>已折叠</translation>
    </message>
    <message>
        <source>“Every event” lists the further ones.</source>
        <translation>其余事件见“所有事件”。</translation>
    </message>
    <message>
        <source>Its events are no longer in memory.</source>
        <translation>它的事件已不在内存中。</translation>
    </message>
    <message>
        <source>Some of its events are no longer in memory.</source>
        <translation>它的部分事件已不在内存中。</translation>
    </message>
    <message>
        <source>It has no event of its own.</source>
        <translation>它没有自己的事件。</translation>
    </message>
</context>
<context>
    <name>flotilla::StoryView</name>
    <message>
        <source>Steps of the run, oldest first</source>
        <translation>运行的各个步骤，从最早的开始</translation>
    </message>
    <message>
        <source>{key:Return} goes to a step. {key:Right} unfolds its events, and {key:Left} folds them.</source>
        <translation>{key:Return} 转到某一步。{key:Right} 展开它的事件，{key:Left} 将其折叠。</translation>
    </message>
</context>
<context>
    <name>flotilla::Strip</name>
    <message>
        <source>crash %1</source>
        <translation>使 %1 崩溃</translation>
    </message>
    <message>
        <source>restart %1</source>
        <translation>重启 %1</translation>
    </message>
    <message>
        <source>cut the link</source>
        <translation>断开链路</translation>
    </message>
    <message>
        <source>deliver now</source>
        <translation>立即送达</translation>
    </message>
    <message>
        <source>Click: %1</source>
        <translation>点击：%1</translation>
    </message>
    <message>
        <source>Right click: more</source>
        <translation>右键：更多</translation>
    </message>
    <message>
        <source>{key:Return}: %1</source>
        <translation>{key:Return}：%1</translation>
    </message>
    <message>
        <source>{key:Menu}: more</source>
        <translation>{key:Menu}：更多</translation>
    </message>
    <message>
        <source>{key:Ctrl+Right}: links</source>
        <translation>{key:Ctrl+Right}：链路</translation>
    </message>
    <message>
        <source>{key:PgDown}: messages</source>
        <translation>{key:PgDown}：消息</translation>
    </message>
    <message>
        <source>{key:Ctrl+Down}: other way</source>
        <translation>{key:Ctrl+Down}：另一方向</translation>
    </message>
    <message>
        <source>heal the link</source>
        <translation>修复链路</translation>
    </message>
    <message>
        <source>Click: select</source>
        <translation>点击：选中</translation>
    </message>
    <message>
        <source>ask why</source>
        <translation>查看原因</translation>
    </message>
    <message>
        <source>resume %1</source>
        <translation>恢复 %1</translation>
    </message>
    <message>
        <source>Click a server to crash it</source>
        <translation>点击服务器使其崩溃</translation>
    </message>
    <message>
        <source>Click an entry to ask about it</source>
        <translation>点击条目查看原因</translation>
    </message>
    <message>
        <source>Right-click for more</source>
        <translation>右键点击查看更多</translation>
    </message>
    <message>
        <source>{Step} plays a single event</source>
        <translation>{Step} 播放单个事件</translation>
    </message>
    <message>
        <source>Click a crashed server to restart it</source>
        <translation>点击已崩溃的服务器可重启它</translation>
    </message>
    <message>
        <source>{Step} or {key:Shift+}click on Step plays only the next event</source>
        <translation>{Step} 或 {key:Shift+}点击“单步”只播放下一个事件</translation>
    </message>
    <message>
        <source>Tap: %1</source>
        <translation>轻点：%1</translation>
    </message>
    <message>
        <source>Tap: select</source>
        <translation>轻点：选择</translation>
    </message>
    <message>
        <source>Long press: more</source>
        <translation>长按：更多</translation>
    </message>
    <message>
        <source>Tap a server to crash it</source>
        <translation>轻点服务器使其崩溃</translation>
    </message>
    <message>
        <source>Tap a crashed server to restart it</source>
        <translation>轻点已崩溃的服务器使其重启</translation>
    </message>
</context>
<context>
    <name>flotilla::TalkRemote</name>
    <message>
        <source>The talk has ended. Play goes on from here, and {ToBeginning} goes to the beginning.</source>
        <translation>演讲已结束。“播放”会从这里继续，{ToBeginning} 回到开头。</translation>
    </message>
</context>
<context>
    <name>flotilla::TapeBar</name>
    <message>
        <source>Timeline</source>
        <translation>时间线</translation>
    </message>
    <message>
        <source>%1 branches</source>
        <translation>%1 个分支</translation>
    </message>
    <message>
        <source>List the branches and switch between them</source>
        <translation>列出分支并在其间切换</translation>
    </message>
    <message>
        <source>Live</source>
        <translation>实时</translation>
    </message>
    <message>
        <source>Switch to “%1”</source>
        <translation>切换到“%1”</translation>
    </message>
</context>
<context>
    <name>flotilla::TapeView</name>
    <message>
        <source>a link is cut</source>
        <translation>一条链路断开</translation>
    </message>
    <message>
        <source>an entry is committed</source>
        <translation>一个条目被提交</translation>
    </message>
    <message>
        <source>bookmark at %1: %2</source>
        <translation>%1 处的书签：%2</translation>
    </message>
    <message>
        <source>a safety property is violated</source>
        <translation>违反了一条安全性质</translation>
    </message>
    <message>
        <source>%1 crashed</source>
        <translation>%1 已崩溃</translation>
    </message>
    <message>
        <source>%1 restarted</source>
        <translation>%1 已重启</translation>
    </message>
    <message>
        <source>%1 paused</source>
        <translation>%1 已暂停</translation>
    </message>
    <message>
        <source>%1 resumed</source>
        <translation>%1 已恢复</translation>
    </message>
    <message>
        <source>a link is healed</source>
        <translation>一条链路已修复</translation>
    </message>
    <message>
        <source>%1 starts an election</source>
        <translation>%1 发起选举</translation>
    </message>
    <message>
        <source>%1 becomes leader</source>
        <translation>%1 成为领导者</translation>
    </message>
    <message>
        <source>%1 does not reply</source>
        <translation>%1 没有回复</translation>
    </message>
    <message>
        <source>%1 replies again</source>
        <translation>%1 恢复回复</translation>
    </message>
    <message>
        <source>a server or a client is added</source>
        <translation>添加了服务器或客户端</translation>
    </message>
    <message>
        <source>term %1, leader %2, for %3</source>
        <translation>任期 %1，领导者 %2，持续 %3</translation>
    </message>
    <message>
        <source>a rule is broken</source>
        <translation>违反了一条规则</translation>
    </message>
    <message>
        <source>%1 without a working leader</source>
        <translation>%1 没有正常工作的领导者</translation>
    </message>
    <message>
        <source>another branch parts at %1: %2</source>
        <translation>另一个分支在 %1 分出：%2</translation>
    </message>
    <message>
        <source>Right-click to switch branches.</source>
        <translation>右键点击可切换分支。</translation>
    </message>
</context>
<context>
    <name>flotilla::TerminalPanel</name>
    <message>
        <source>Replies of etcd</source>
        <translation>etcd 的回复</translation>
    </message>
    <message>
        <source>Command for etcd</source>
        <translation>发给 etcd 的命令</translation>
    </message>
    <message>
        <source>put, get, del, watch or lease</source>
        <translation>put、get、del、watch 或 lease</translation>
    </message>
    <message>
        <source>Go back to</source>
        <translation>回到</translation>
    </message>
    <message>
        <source>Restart all members with their data of a mark, in a new branch</source>
        <translation>在新分支中，用某个标记的数据重启所有成员</translation>
    </message>
    <message>
        <source>Copy the etcdctl command</source>
        <translation>复制 etcdctl 命令</translation>
    </message>
    <message>
        <source>Copy a command line with the addresses of the members</source>
        <translation>复制包含各成员地址的命令行</translation>
    </message>
    <message>
        <source>Other clients connect with:</source>
        <translation>其他客户端的连接方式：</translation>
    </message>
    <message>
        <source>Mark %1 at %2</source>
        <translation>标记 %1，位于 %2</translation>
    </message>
</context>
<context>
    <name>flotilla::TestList</name>
    <message>
        <source>Recorded tests</source>
        <translation>已记录的测试</translation>
    </message>
    <message>
        <source>Test</source>
        <translation>测试</translation>
    </message>
    <message>
        <source>Source</source>
        <translation>源代码</translation>
    </message>
    <message>
        <source>Checking the recordings in %1</source>
        <translation>正在检查 %1 中的记录</translation>
    </message>
    <message>
        <source>%1 has no recordings of a Raft (*.raft). Help &gt; Manual &gt; “Debug your own Raft” shows how to make some.</source>
        <translation>%1 中没有 Raft 的记录 (*.raft)。帮助 &gt; 手册 &gt;“Debug your own Raft”介绍了如何生成记录。</translation>
    </message>
    <message>
        <source>Tests in %1</source>
        <translation>%1 中的测试</translation>
    </message>
    <message>
        <source>cannot be read</source>
        <translation>无法读取</translation>
    </message>
    <message>
        <source>none</source>
        <translation>无</translation>
    </message>
    <message>
        <source>%1 tests were recorded. None broke a rule.</source>
        <translation>记录了 %1 个测试，均未违反规则。</translation>
    </message>
    <message>
        <source>Result</source>
        <translation>结果</translation>
    </message>
    <message>
        <source>failed</source>
        <translation>失败</translation>
    </message>
    <message>
        <source>passed</source>
        <translation>通过</translation>
    </message>
    <message>
        <source>%1 tests were recorded. %2 broke a rule.</source>
        <translation>记录了 %1 个测试。%2 个违反了规则。</translation>
    </message>
    <message>
        <source>%1 failed.</source>
        <translation>%1 个失败。</translation>
    </message>
    <message>
        <source>Cause, or worst finding</source>
        <translation>原因或最严重的发现</translation>
    </message>
</context>
<context>
    <name>flotilla::TimeBox</name>
    <message>
        <source>“%1” cannot be read as a time. Type one such as 1250ms or 1.25s.</source>
        <translation>无法把“%1”读作时间。请输入 1250ms 或 1.25s 这样的时间。</translation>
    </message>
</context>
<context>
    <name>flotilla::TimeCommands</name>
    <message>
        <source>Play</source>
        <translation>播放</translation>
    </message>
    <message>
        <source>Pause</source>
        <translation>暂停</translation>
    </message>
</context>
<context>
    <name>flotilla::TimingPanel</name>
    <message>
        <source>Server whose timing is shown and changed</source>
        <translation>显示和更改其时间参数的服务器</translation>
    </message>
    <message>
        <source>&amp;Election timeout</source>
        <translation>选举超时(&amp;E)</translation>
    </message>
    <message>
        <source>Shortest election timeout</source>
        <translation>最短选举超时</translation>
    </message>
    <message>
        <source>Each timeout is chosen at random from this range</source>
        <translation>每次超时都从此范围内随机选取</translation>
    </message>
    <message>
        <source>to</source>
        <translation>到</translation>
    </message>
    <message>
        <source>Longest election timeout</source>
        <translation>最长选举超时</translation>
    </message>
    <message>
        <source>Heartbeat interval</source>
        <translation>心跳间隔</translation>
    </message>
    <message>
        <source>Longest time between two heartbeats of a leader</source>
        <translation>领导者两次心跳之间的最长时间</translation>
    </message>
    <message>
        <source>Timing as in the paper</source>
        <translation>与论文相同的时间参数</translation>
    </message>
    <message>
        <source>Defaults</source>
        <translation>默认值</translation>
    </message>
    <message>
        <source>all servers</source>
        <translation>所有服务器</translation>
    </message>
    <message>
        <source>%1 only</source>
        <translation>只有 %1</translation>
    </message>
    <message>
        <source>The servers have different settings. The fields show the shortest and the longest timeout. A change here applies to all servers.</source>
        <translation>各服务器的设置不同。这里显示最短和最长的超时。在此更改会应用于所有服务器。</translation>
    </message>
    <message>
        <source>F&amp;or</source>
        <translation>适用于(&amp;O)</translation>
    </message>
    <message>
        <source>Heart&amp;beat interval</source>
        <translation>心跳间隔(&amp;B)</translation>
    </message>
    <message>
        <source>Client timeout</source>
        <translation>客户端超时</translation>
    </message>
    <message>
        <source>How long each client waits for a reply before it tries another server</source>
        <translation>每个客户端等待回复多久之后才尝试另一台服务器</translation>
    </message>
    <message>
        <source>The clients have different timeouts. The field shows the longest.</source>
        <translation>各客户端的超时不同。这里显示最长的一个。</translation>
    </message>
    <message>
        <source>A change takes effect at once. A new election timeout restarts the timers.</source>
        <translation>修改立即生效。新的选举超时会重置计时器。</translation>
    </message>
    <message>
        <source>Election timeouts of 150 to 300 ms as in the paper, heartbeats every 50 ms, and a client timeout of 500 ms</source>
        <translation>选举超时同论文，为 150 到 300 ms；心跳每 50 ms 一次；客户端超时 500 ms</translation>
    </message>
</context>
<context>
    <name>flotilla::TransportBar</name>
    <message>
        <source>%1 commands: {key:Return} sends them in order.</source>
        <translation>%1 条命令：按 {key:Return} 依次发送。</translation>
    </message>
    <message>
        <source>The field takes %1 characters, so the end of the text is missing.</source>
        <translation>输入框最多容纳 %1 个字符，所以文本的结尾没有放入。</translation>
    </message>
    <message>
        <source>Nothing was sent: a command has %1 bytes, and may have %2. Shorten it.</source>
        <translation>没有发送：有一条命令长 %1 字节，最多只能有 %2 字节。请缩短它。</translation>
    </message>
    <message>
        <source>Nothing was sent: these are %1 commands, and at most %2 can be sent at once.</source>
        <translation>没有发送：这里有 %1 条命令，一次最多只能发送 %2 条。</translation>
    </message>
    <message>
        <source>Play or pause</source>
        <translation>播放或暂停</translation>
    </message>
    <message>
        <source>Speed</source>
        <translation>速度</translation>
    </message>
    <message>
        <source>virtual time</source>
        <translation>虚拟时间</translation>
    </message>
    <message>
        <source>Virtual time</source>
        <translation>虚拟时间</translation>
    </message>
    <message>
        <source>Command to send</source>
        <translation>要发送的命令</translation>
    </message>
    <message>
        <source>Send</source>
        <translation>发送</translation>
    </message>
    <message>
        <source>Send the command</source>
        <translation>发送命令</translation>
    </message>
    <message>
        <source>Send the command ({key:Return})</source>
        <translation>发送命令（{key:Return}）</translation>
    </message>
    <message>
        <source>time</source>
        <translation>时间</translation>
    </message>
    <message>
        <source>%1 × slower</source>
        <translation>慢放 %1 倍</translation>
    </message>
    <message>
        <source>%1 × faster</source>
        <translation>快放 %1 倍</translation>
    </message>
    <message>
        <source>real time</source>
        <translation>实时</translation>
    </message>
    <message>
        <source>This run takes no commands</source>
        <translation>本次运行不接受命令</translation>
    </message>
    <message>
        <source>Send a command to %1</source>
        <translation>向 %1 发送命令</translation>
    </message>
    <message>
        <source>Send a command, such as x=1</source>
        <translation>发送命令，例如 x=1</translation>
    </message>
    <message>
        <source>%1: %2</source>
        <translation>%1：%2</translation>
    </message>
    <message>
        <source>Step back</source>
        <translation>后退一步</translation>
    </message>
    <message>
        <source>Step</source>
        <translation>单步</translation>
    </message>
    <message>
        <source>Left is slower and right is faster, up to real time and beyond</source>
        <translation>向左更慢，向右更快，可达到并超过实时</translation>
    </message>
    <message>
        <source>normal</source>
        <translation>正常</translation>
    </message>
    <message>
        <source>%1 real time</source>
        <translation>%1 实时</translation>
    </message>
    <message>
        <source>Compared with the normal pace, at which each step can be read</source>
        <translation>与正常节奏相比；正常节奏下每一步都来得及读</translation>
    </message>
    <message>
        <source>The run&apos;s time, compared with the clock on the wall</source>
        <translation>运行时间与真实时间之比</translation>
    </message>
    <message>
        <source>Sending here starts a branch</source>
        <translation>在此发送会开始新分支</translation>
    </message>
    <message>
        <source>Starts a branch</source>
        <translation>会开始新分支</translation>
    </message>
    <message>
        <source>Try x=1</source>
        <translation>试试 x=1</translation>
    </message>
</context>
<context>
    <name>flotilla::UnstoredWork</name>
    <message>
        <source>Your last changes are not stored yet: %1. Flotilla keeps trying. Free some space, or save the run in another place.</source>
        <translation>你最近的更改尚未存储：%1。Flotilla 会继续尝试。请腾出空间，或把运行保存到其他位置。</translation>
    </message>
</context>
<context>
    <name>flotilla::UntilBar</name>
    <message>
        <source>Type a time such as 30s or a condition, or choose an example from the list.</source>
        <translation>输入时间（如 30s）或条件，或从列表中选择一个示例。</translation>
    </message>
    <message>
        <source>A time such as 30s, or a condition of the scenario language such as: leader</source>
        <translation>时间（如 30s），或场景语言中的条件（如 leader）</translation>
    </message>
    <message>
        <source>Run until</source>
        <translation>运行直到</translation>
    </message>
    <message>
        <source>Condition</source>
        <translation>条件</translation>
    </message>
    <message>
        <source>Run</source>
        <translation>运行</translation>
    </message>
    <message>
        <source>Run until this holds</source>
        <translation>运行到此条件成立</translation>
    </message>
    <message>
        <source>Close this bar</source>
        <translation>关闭此栏</translation>
    </message>
    <message>
        <source>Close</source>
        <translation>关闭</translation>
    </message>
    <message>
        <source>a server leads</source>
        <translation>选出了领导者</translation>
    </message>
    <message>
        <source>every server that is up has applied entry %1</source>
        <translation>每台运行中的服务器都已应用条目 %1</translation>
    </message>
    <message>
        <source>all servers that are up have the same term, log and commitIndex</source>
        <translation>所有运行中的服务器有相同的任期、日志和 commitIndex</translation>
    </message>
    <message>
        <source>Run at full speed and stop after the event that meets the condition</source>
        <translation>全速运行，在满足条件的事件之后停下</translation>
    </message>
    <message>
        <source>Progress</source>
        <translation>进度</translation>
    </message>
    <message>
        <source>a server knows that entry %1 is committed</source>
        <translation>有服务器知道条目 %1 已提交</translation>
    </message>
    <message>
        <source>%1 starts an election</source>
        <translation>%1 发起选举</translation>
    </message>
    <message>
        <source>a RequestVote is in flight; you can name any type of message</source>
        <translation>有 RequestVote 在途中；可以写任何类型的消息</translation>
    </message>
    <message>
        <source>two servers lead at the same time, each in its own term</source>
        <translation>同时有两个领导者，任期不同</translation>
    </message>
    <message>
        <source>no message is in flight, and no client waits</source>
        <translation>没有消息在途中，也没有客户端在等待</translation>
    </message>
    <message>
        <source>a safety property is violated</source>
        <translation>违反了一条安全性质</translation>
    </message>
    <message>
        <source>%1 waits for no reply</source>
        <translation>%1 不在等待回复</translation>
    </message>
    <message>
        <source>It means: %1.</source>
        <translation>意思是：%1。</translation>
    </message>
    <message>
        <source>another leader is elected, and works</source>
        <translation>另一个领导者当选并正常工作</translation>
    </message>
</context>
<context>
    <name>flotilla::UpNextModel</name>
    <message>
        <source>sends its command to the next server</source>
        <translation>把命令发给下一台服务器</translation>
    </message>
    <message>
        <source>sends heartbeats</source>
        <translation>发送心跳</translation>
    </message>
    <message>
        <source>held</source>
        <translation>扣留</translation>
    </message>
    <message>
        <source>paused</source>
        <translation>已暂停</translation>
    </message>
    <message>
        <source>may start an election</source>
        <translation>可能发起选举</translation>
    </message>
</context>
<context>
    <name>flotilla::UpNextPanel</name>
    <message>
        <source>No event is scheduled.</source>
        <translation>没有安排任何事件。</translation>
    </message>
    <message>
        <source>Scheduled events, next one first</source>
        <translation>已安排的事件，最先的在上</translation>
    </message>
    <message>
        <source>Up next</source>
        <translation>接下来</translation>
    </message>
</context>
<context>
    <name>flotilla::ViewSwitch</name>
    <message>
        <source>Stage</source>
        <translation>画面</translation>
    </message>
    <message>
        <source>Messages</source>
        <translation>消息</translation>
    </message>
    <message>
        <source>Show the servers and their logs</source>
        <translation>显示服务器及其日志</translation>
    </message>
</context>
<context>
    <name>flotilla::WatchBackend</name>
    <message>
        <source>A scenario cannot watch a cluster. Use File &gt; Watch an etcd cluster, or flotilla-cli watch.</source>
        <translation>场景无法观察集群。请使用“文件 &gt; 观察 etcd 集群”或 flotilla-cli watch。</translation>
    </message>
    <message>
        <source>Enter at least one address, such as https://HOST:2379.</source>
        <translation>请至少输入一个地址，例如 https://HOST:2379。</translation>
    </message>
    <message>
        <source>A client certificate needs its key. Choose both files.</source>
        <translation>客户端证书需要对应的密钥。请选择这两个文件。</translation>
    </message>
    <message>
        <source>The window shows at most %1 members.</source>
        <translation>窗口最多显示 %1 个成员。</translation>
    </message>
    <message>
        <source>is %1</source>
        <translation>是 %1</translation>
    </message>
    <message>
        <source>Flotilla only watches this cluster, and never changes it.</source>
        <translation>Flotilla 只观察这个集群，从不更改它。</translation>
    </message>
    <message>
        <source>leads term %1</source>
        <translation>是任期 %1 的领导者</translation>
    </message>
    <message>
        <source>is a follower in term %1</source>
        <translation>是任期 %1 的跟随者</translation>
    </message>
    <message>
        <source>is a candidate in term %1</source>
        <translation>是任期 %1 的候选者</translation>
    </message>
    <message>
        <source>is a pre-candidate in term %1</source>
        <translation>是任期 %1 的预候选者</translation>
    </message>
    <message>
        <source>%1, and voted for %2</source>
        <translation>%1，并投票给了 %2</translation>
    </message>
    <message>
        <source>Read only: one status request per second to each member</source>
        <translation>只读：每秒向每个成员发送一次状态请求</translation>
    </message>
    <message>
        <source>Paused: no requests are sent, and changes are missed</source>
        <translation>已暂停：不发送请求，期间的变化不会记录</translation>
    </message>
    <message>
        <source>no member replied (%1: %2)</source>
        <translation>没有成员回复（%1：%2）</translation>
    </message>
    <message>
        <source>is a learner in term %1</source>
        <translation>是任期 %1 的学习者</translation>
    </message>
    <message>
        <source>%1; its leader is %2, which is not watched</source>
        <translation>%1；它的领导者是未被观察的 %2</translation>
    </message>
</context>
<context>
    <name>flotilla::WhyButton</name>
    <message>
        <source>Show how it came about, step by step</source>
        <translation>逐步显示它是如何发生的</translation>
    </message>
    <message>
        <source>Why?</source>
        <translation>为什么？</translation>
    </message>
</context>
<context>
    <name>flotilla::WhyModel</name>
    <message>
        <source>%1, at %2</source>
        <translation>%1，在 %2</translation>
    </message>
    <message>
        <source>%1 (%2)</source>
        <translation>%1（%2）</translation>
    </message>
    <message>
        <source>Click: go to this time</source>
        <translation>点击：前往该时刻</translation>
    </message>
</context>
<context>
    <name>flotilla::WhyPanel</name>
    <message>
        <source>Chain of causes: each line is followed by its cause</source>
        <translation>原因链：每一行之下是它的原因</translation>
    </message>
    <message>
        <source>%1 (at %2 s)</source>
        <translation>%1（在 %2 秒时）</translation>
    </message>
    <message>
        <source>in its context menu</source>
        <translation>在它的右键菜单中</translation>
    </message>
    <message>
        <source>Export as animation</source>
        <translation>导出为动画</translation>
    </message>
    <message>
        <source>Save these steps as a GIF that ends on the violation</source>
        <translation>把这些步骤保存为 GIF，结束于违反安全性的那一刻</translation>
    </message>
    <message>
        <source>Watch the longest</source>
        <translation>观看最长的一次</translation>
    </message>
    <message>
        <source>Close</source>
        <translation>关闭</translation>
    </message>
    <message>
        <source>Play 1,000 other runs from the same cause, and compare</source>
        <translation>从同一起因再运行 1,000 次，并加以比较</translation>
    </message>
    <message>
        <source>This panel explains each step. To ask about a server, message, client, log entry or event, select it and choose “Why?” (%1).</source>
        <translation>此面板解释每一步。要询问服务器、消息、客户端、日志条目或事件，请选中它并选择“为什么？”（%1）。</translation>
    </message>
    <message>
        <source>1,000 other runs from the cause at %1 s on, each with other random timeouts and delays. Click a bar to watch one of its runs.</source>
        <translation>从 %1 秒时的起因开始的另外 1,000 次运行，每次的随机超时和延迟都不同。点击一根柱子，观看其中的一次运行。</translation>
    </message>
</context>
<context>
    <name>flotilla::WhyWords</name>
    <message>
        <source>Why is %1 not the leader?</source>
        <translation>为什么 %1 不是领导者？</translation>
    </message>
    <message>
        <source>Why is %1 down?</source>
        <translation>为什么 %1 宕机？</translation>
    </message>
    <message>
        <source>Why is %1 the leader of term %2?</source>
        <translation>为什么 %1 是任期 %2 的领导者？</translation>
    </message>
    <message>
        <source>Why is %1 a candidate in term %2?</source>
        <translation>为什么 %1 是任期 %2 的候选者？</translation>
    </message>
    <message>
        <source>Why is %1 a follower in term %2?</source>
        <translation>为什么 %1 在任期 %2 是跟随者？</translation>
    </message>
    <message>
        <source>Why has %1 no reply yet?</source>
        <translation>为什么 %1 还没有得到回复？</translation>
    </message>
    <message>
        <source>Why does it send the command to this server?</source>
        <translation>为什么它把命令发给这台服务器？</translation>
    </message>
    <message>
        <source>Why did %1 get this reply?</source>
        <translation>为什么 %1 得到这个回复？</translation>
    </message>
    <message>
        <source>Why was this message sent? %1 to %2: %3</source>
        <translation>为什么发送这条消息？%1 到 %2：%3</translation>
    </message>
    <message>
        <source>Why?</source>
        <translation>为什么？</translation>
    </message>
    <message>
        <source>No recorded event caused this. It was so when the recording began.</source>
        <translation>没有记录到导致它的事件。记录开始时就是如此。</translation>
    </message>
    <message>
        <source>%1 has not sent a command yet</source>
        <translation>%1 还没有发送命令</translation>
    </message>
    <message>
        <source>Send a command first. Then this panel explains its progress.</source>
        <translation>请先发送一条命令，此面板随后会说明它的进展。</translation>
    </message>
    <message>
        <source>Why does %1 ask for votes in advance?</source>
        <translation>%1 为什么发起预投票？</translation>
    </message>
    <message>
        <source>The cause is not known: a watched cluster shows no messages.</source>
        <translation>原因未知：被观察的集群不显示消息。</translation>
    </message>
    <message>
        <source>Why is entry %1 of %2 not committed?</source>
        <translation>为什么 %2 的条目 %1 未提交？</translation>
    </message>
    <message>
        <source>Why is entry %1 of %2 committed?</source>
        <translation>为什么 %2 的条目 %1 已提交？</translation>
    </message>
    <message>
        <source>It is committed, but %1 does not know that: its commitIndex is %2.</source>
        <translation>它已提交，但 %1 还不知道：它的 commitIndex 是 %2。</translation>
    </message>
    <message>
        <source>%1 Why?</source>
        <translation>%1为什么？</translation>
    </message>
    <message>
        <source>Why does %1 wait for its disk?</source>
        <translation>%1 为什么在等待磁盘？</translation>
    </message>
    <message>
        <source>Where did the committed entry %1 go?</source>
        <translation>已提交的条目 %1 去哪里了？</translation>
    </message>
    <message>
        <source>Why is this entry safe?</source>
        <translation>为什么这个条目是安全的？</translation>
    </message>
    <message>
        <source>How was it committed?</source>
        <translation>它是如何提交的？</translation>
    </message>
    <message>
        <source>How did %2 come to commit entry %1?</source>
        <translation>%2 是怎样提交条目 %1 的？</translation>
    </message>
    <message>
        <source>How did %2 get entry %1?</source>
        <translation>%2 是怎样得到条目 %1 的？</translation>
    </message>
    <message>
        <source>A recording has no reasons. These are the last steps of %1, newest first.</source>
        <translation>记录里没有原因。下面是 %1 的最后几步，最新的在前。</translation>
    </message>
    <message>
        <source>How does %1 know?</source>
        <translation>%1 是怎么知道的？</translation>
    </message>
    <message>
        <source>Why did it take so long?</source>
        <translation>为什么用了这么久？</translation>
    </message>
    <message>
        <source>How did the last try succeed?</source>
        <translation>最后一次尝试是怎样成功的？</translation>
    </message>
    <message>
        <source>Why was entry %1 of %2 deleted?</source>
        <translation>为什么 %2 的条目 %1 被删除了？</translation>
    </message>
    <message>
        <source>%1 no longer has %2 from term %3</source>
        <translation>%1 已不再有任期 %3 的%2</translation>
    </message>
    <message>
        <source>In its place is %1 from term %2</source>
        <translation>取代它的是任期 %2 的%1</translation>
    </message>
</context>
<context>
    <name>main</name>
    <message>
        <source>the run in %1 continues with its own servers, despite --nodes</source>
        <translation>%1 中的运行沿用它原有的服务器，--nodes 不起作用</translation>
    </message>
    <message>
        <source>--nodes is for a new cluster; leave it out with a file and with --continue</source>
        <translation>--nodes 用于新集群；打开文件或使用 --continue 时请去掉它</translation>
    </message>
    <message>
        <source>--nodes must be a number from 1 to 15, not &quot;%1&quot;</source>
        <translation>--nodes 必须是 1 到 15 之间的数字，而不是“%1”</translation>
    </message>
    <message>
        <source>Start a new cluster of so many servers, 1 to 15.</source>
        <translation>启动一个有这么多台服务器的新集群，1 到 15 台。</translation>
    </message>
    <message>
        <source>Shows the Raft consensus algorithm on real threads, sockets and files.</source>
        <translation>在真实的线程、套接字和文件上展示 Raft 共识算法。</translation>
    </message>
    <message>
        <source>Store the run in this folder, or continue the run that is stored there.</source>
        <translation>把运行保存在此文件夹，或继续其中保存的运行。</translation>
    </message>
    <message>
        <source>Start a new run with the state in the data folder.</source>
        <translation>用数据文件夹中的状态开始新的运行。</translation>
    </message>
    <message>
        <source>unexpected argument &quot;%1&quot;: give one file only</source>
        <translation>意外的参数 &quot;%1&quot;：只能给出一个文件</translation>
    </message>
    <message>
        <source>--data needs a folder, not the option &quot;%1&quot;; write --data DIR</source>
        <translation>--data 需要一个文件夹，而不是选项“%1”；请写 --data DIR</translation>
    </message>
    <message>
        <source>Simulate the servers in one thread, without sockets and server files. Events and traces are the same.</source>
        <translation>在一个线程中模拟服务器，不使用套接字和服务器文件。事件和跟踪相同。</translation>
    </message>
    <message>
        <source>Continue the last run or lesson where it was left.</source>
        <translation>从上次离开处继续最近的运行或课程。</translation>
    </message>
    <message>
        <source>A scenario, a run&apos;s folder, a trace or a link to open.</source>
        <translation>要打开的场景、运行文件夹、跟踪文件或链接。</translation>
    </message>
</context>
</TS>
