// Raft (Ongaro and Ousterhout, 2014) as a key-value store, with its term, vote and log on disk. Reads go through the
// log. It has no snapshots, no changes of membership, and no sessions: a duplicated request is applied twice.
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

class Raft : public Node {
 public:
  void on_start() override {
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
  }

  void replicate() {
    for (auto& [peer, follower] : followers_) {
      const int previous = std::exchange(follower.sent, last_index());
      send(peer, Append{term_, previous, term_at(previous), commit_, {entries_.begin() + previous, entries_.end()}});
    }
    set_timer(heartbeat, 100ms);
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

  NodeId leader_ = kNoNode;
  std::set<NodeId> votes_;  // empty: it is no candidate
  std::map<NodeId, Follower> followers_;
  int commit_ = 0;
  std::map<int, int> store_;
};

BELLWETHER_NODE(Raft, Request, RequestVote, Vote, Append, Appended)
