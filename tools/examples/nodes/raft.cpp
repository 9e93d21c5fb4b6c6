// Raft (Ongaro and Ousterhout, 2014) as a key-value store, with its term, vote and log on disk. Reads go through the
// log. It has no snapshots, no changes of membership, and no sessions: a duplicated request is applied twice.
// With the argument batch=N, a message has at most so many entries.
#include <bellwether/monitor.hpp>
#include <bellwether/node.hpp>
#include <set>

using namespace bellwether;

struct Entry {
  int term;
  Request request;
  BELLWETHER_FIELDS(Entry, term, request)
};
struct RequestVote {
  int term, last_term, last_index;
  BELLWETHER_FIELDS(RequestVote, term, last_term, last_index)
};
struct Vote {
  int term;
  BELLWETHER_FIELDS(Vote, term)
};
struct Append {
  int term, previous, previous_term, commit;
  std::vector<Entry> entries;
  BELLWETHER_FIELDS(Append, term, previous, previous_term, commit, entries)
};
struct Appended {
  int term;
  bool success;
  int index;  // the leader is to go on after this entry
  BELLWETHER_FIELDS(Appended, term, success, index)
};

// Facts, for the monitor at the end of this file.
struct Leads {
  int term;
  BELLWETHER_FIELDS(Leads, term)
};
struct Stores {  // and drops all later entries
  int term, index, entry_term;
  std::string request;
  BELLWETHER_FIELDS(Stores, term, index, entry_term, request)
};
struct Applies {  // all entries up to this one
  int term, index;
  BELLWETHER_FIELDS(Applies, term, index)
};

class Raft : public Node {
 public:
  void on_start() override {
    for (const std::string& argument : arguments())
      if (argument.starts_with("batch=")) batch_ = std::stoi(argument.substr(argument.find('=') + 1));
    load("term", term_);
    load("vote", voted_for_);
    int length = 0;
    load("length", length);
    for (int index = 1; index <= length; ++index) load(std::to_string(index), entries_.emplace_back());
    await_leader();
  }

  void on_timer(int timer) override {
    if (timer == election) return stand();
    if (leader_ == self()) replicate();
  }

  // A follower passes the request on. If the leader has changed meanwhile, the client gets no answer.
  void on_request(const Request& request) override {
    if (leader_ == kNoNode) return refuse(request);
    send(leader_, request);
  }

  void on_message(NodeId /*from*/, const Request& request) {
    if (leader_ != self()) return;
    put(last_index() + 1, {term_, request});
    replicate();
    advance_commit();
  }

  void on_message(NodeId from, const RequestVote& m) {
    if (!enter(m.term)) return;
    const bool may_vote = voted_for_ == kNoNode || voted_for_ == from;
    const bool up_to_date = std::pair{m.last_term, m.last_index} >= std::pair{term_at(last_index()), last_index()};
    if (!may_vote || !up_to_date) return;
    vote_for(from);
    await_leader();
    send(from, Vote{term_});
  }

  void on_message(NodeId from, const Vote& m) {
    if (!enter(m.term) || votes_.empty() || leader_ != kNoNode) return;
    votes_.insert(from);
    if (std::ssize(votes_) * 2 <= size()) return;
    leader_ = self();
    lead(term_);
    report(*this, Leads{term_});
    for (NodeId peer = 0; peer < size(); ++peer)
      if (peer != self()) followers_[peer] = {.sent = last_index(), .matched = 0};
    replicate();
  }

  void on_message(NodeId from, const Append& m) {
    if (!enter(m.term)) return send(from, Appended{term_, false, commit_});
    leader_ = from;
    await_leader();
    if (term_at(m.previous) != m.previous_term) return send(from, Appended{term_, false, commit_});
    int index = m.previous;
    for (const Entry& entry : m.entries) {
      ++index;
      if (term_at(index) != entry.term) put(index, entry);
    }
    send(from, Appended{term_, true, index});
    commit(std::min(m.commit, index));
  }

  void on_message(NodeId from, const Appended& m) {
    if (!enter(m.term) || leader_ != self()) return;
    Follower& follower = followers_[from];
    if (m.success)
      follower.matched = std::max(follower.matched, m.index);
    else
      follower.sent = std::min(follower.sent, m.index);
    if (m.success && m.index == follower.sent && last_index() - follower.sent > batch_) send_entries(from);
    advance_commit();
  }

 private:
  enum Timer { election, heartbeat };
  struct Follower {
    int sent, matched;
  };

  // Entries count from 1.
  [[nodiscard]] int last_index() const { return static_cast<int>(entries_.size()); }
  [[nodiscard]] int term_at(int index) const {
    return index < 1 || index > last_index() ? 0 : entries_[index - 1].term;
  }

  void await_leader() { set_timer(election, 1s + 1ms * random(1000)); }

  // False: this term is over.
  bool enter(int term) {
    if (term <= term_) return term == term_;
    if (leader_ == self()) step_down();
    term_ = term;
    save("term", term_);
    vote_for(kNoNode);
    leader_ = kNoNode;
    votes_.clear();
    return true;
  }

  void vote_for(NodeId candidate) {
    voted_for_ = candidate;
    save("vote", voted_for_);
  }

  void stand() {
    await_leader();
    if (leader_ == self()) return;
    enter(term_ + 1);
    vote_for(self());
    votes_ = {self()};
    broadcast(RequestVote{term_, term_at(last_index()), last_index()});
    on_message(self(), Vote{term_});
  }

  // Drops the entries from this index on.
  void put(int index, const Entry& entry) {
    require(index > commit_, "a committed entry is never replaced");
    entries_.resize(index - 1);
    entries_.push_back(entry);
    save(std::to_string(index), entry);
    save("length", index);
    report(*this,
           Stores{term_, index, entry.term, entry.request.client + ":" + entry.request.get<Json>("msg_id").text});
  }

  void replicate() {
    for (const auto& [peer, follower] : followers_) send_entries(peer);
    set_timer(heartbeat, 100ms);
  }

  void send_entries(NodeId peer) {
    const int previous = followers_[peer].sent;
    const int count = std::min(batch_, last_index() - previous);
    const auto first = entries_.begin() + previous;
    send(peer, Append{term_, previous, term_at(previous), commit_, {first, first + count}});
    followers_[peer].sent = previous + count;
  }

  // A majority for an entry of an earlier term proves nothing: see figure 8 of the paper.
  void advance_commit() {
    std::vector<int> matched{last_index()};
    for (const auto& [peer, follower] : followers_) matched.push_back(follower.matched);
    std::ranges::sort(matched);
    const int index = matched[(size() - 1) / 2];
    if (term_at(index) == term_) commit(index);
  }

  void commit(int index) {
    if (index > commit_) report(*this, Applies{term_, index});
    for (; commit_ < index; ++commit_) apply(entries_[commit_].request);
  }

  void apply(const Request& request) {
    const std::string type = request.type();
    const int key = request.get<int>("key");
    const bool missing = type != "write" && !store_.contains(key);
    const bool differs = type == "cas" && !missing && store_[key] != request.get<int>("from");
    if (type != "read" && !missing && !differs) store_[key] = request.get<int>(type == "cas" ? "to" : "value");
    if (leader_ != self()) return;
    if (missing || differs) return refuse(request, missing ? 20 : 22);
    if (type == "read") return reply(request, "value", store_[key]);
    reply(request);
  }

  // On disk.
  int term_ = 0;
  NodeId voted_for_ = kNoNode;
  std::vector<Entry> entries_;

  int batch_ = 1'000'000;
  NodeId leader_ = kNoNode;
  std::set<NodeId> votes_;  // empty: it is no candidate
  std::map<NodeId, Follower> followers_;
  int commit_ = 0;
  std::map<int, int> store_;
};

BELLWETHER_NODE(Raft, Request, RequestVote, Vote, Append, Appended)

// The five properties of figure 3 in the paper.
class Safety : public Monitor {
 public:
  void on_start(NodeId /*node*/) override { logs_.resize(size()); }

  void on_fact(NodeId node, const Leads& fact) {
    const NodeId first = leaders_.try_emplace(fact.term, node).first->second;
    require(first == node, "election-safety", name_of(first), " and ", name_of(node), " both lead term ", fact.term);
    for (int index = 1; index <= std::ssize(applied_); ++index) {
      const Applied& entry = applied_[index - 1];
      require(entry.in_term >= fact.term || term_at(node, index) == entry.term, "leader-completeness", name_of(node),
              " leads term ", fact.term, " without entry ", index, ", which was committed in term ", entry.in_term);
    }
  }

  // If each entry has the same predecessor in all logs, they are equal up to it.
  void on_fact(NodeId node, const Stores& fact) {
    const bool appends = fact.index > std::ssize(logs_[node]);
    logs_[node].resize(fact.index);
    logs_[node].back() = fact.entry_term;
    const bool leads = leaders_.contains(fact.term) && leaders_[fact.term] == node;
    require(appends || !leads, "leader-append-only", name_of(node), " replaces its entry ", fact.index);
    const Content content{fact.request, term_at(node, fact.index - 1)};
    const Content& first = contents_.try_emplace({fact.index, fact.entry_term}, content).first->second;
    require(content == first, "log-matching", name_of(node), " has entry ", fact.index, " of term ", fact.entry_term,
            " with another request or predecessor");
  }

  // By log matching, the last entry stands for all before it.
  void on_fact(NodeId node, const Applies& fact) {
    const int known = std::min<int>(fact.index, applied_.size());
    const int term = known == 0 ? 0 : applied_[known - 1].term;
    require(term_at(node, known) == term, "state-machine-safety", name_of(node), " applies entry ", known, " of term ",
            term_at(node, known), ", where one of term ", term, " was applied");
    for (int index = known + 1; index <= fact.index; ++index) applied_.push_back({term_at(node, index), fact.term});
  }

 private:
  using Content = std::pair<std::string, int>;  // the request, and the term of the entry before it
  struct Applied {
    int term, in_term;  // of the entry, and of the first node that applied it
  };

  [[nodiscard]] int term_at(NodeId node, int index) const {
    return index < 1 || index > std::ssize(logs_[node]) ? 0 : logs_[node][index - 1];
  }

  std::map<int, NodeId> leaders_;                    // by term
  std::vector<std::vector<int>> logs_;               // by node: the term of each entry
  std::map<std::pair<int, int>, Content> contents_;  // by index and term
  std::vector<Applied> applied_;
};

BELLWETHER_MONITOR(Safety, Leads, Stores, Applies)
