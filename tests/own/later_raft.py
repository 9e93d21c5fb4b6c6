"""The edits that make the example Raft write its log with save_later(), and the bugs that are planted in that."""

EDITS = [
    ("class Raft :", """struct Loads {  // a crash may have taken back the newest entries
  std::vector<int> terms;
  BELLWETHER_FIELDS(Loads, terms)
};

class Raft :"""),
    ("entries_.emplace_back());\n", """entries_.emplace_back());
    saved_ = length;
    Loads loads;
    for (const Entry& entry : entries_) loads.terms.push_back(entry.term);
    report(*this, loads);
"""),
    ("  void on_timer(", """  void on_saved(std::uint64_t ticket) override {
    if (!unsaved_.contains(ticket)) return;
    saved_ = unsaved_.extract(ticket).mapped();
    if (leader_ == self()) return advance_commit();
    if (leader_ != kNoNode) acknowledge(matches_);
  }

  void acknowledge(int index) { send(leader_, Appended{term_, true, std::min(index, saved_)}); }

  void on_timer("""),
    ("    send(from, Appended{term_, true, index});\n", """    matches_ = std::max(matches_, index);
    acknowledge(index);
"""),
    ("    votes_.clear();\n", "    votes_.clear();\n    matches_ = 0;\n"),
    # No prefix of these saves leaves old entries behind a new one.
    ("    entries_.resize(index - 1);\n", """    if (index <= last_index()) save_later("length", index - 1);
    saved_ = std::min(saved_, index - 1);
    std::erase_if(unsaved_, [&](const auto& save) { return save.second >= index; });
    entries_.resize(index - 1);
"""),
    ("    save(std::to_string(index), entry);", "    save_later(std::to_string(index), entry);"),
    ('    save("length", index);', '    unsaved_[save_later("length", index)] = index;'),
    ("matched{last_index()}", "matched{saved_}"),
    ("  int commit_ = 0;\n", """  int commit_ = 0;
  int saved_ = 0;                         // so many entries are durable
  int matches_ = 0;                       // so many are known to be those of the leader
  std::map<std::uint64_t, int> unsaved_;  // by ticket: the index
"""),
    ("  void on_fact(NodeId node, const Leads&",
     "  void on_fact(NodeId node, const Loads& fact) { logs_[node] = fact.terms; }\n\n"
     "  void on_fact(NodeId node, const Leads&"),
    ("(Safety, Leads,", "(Safety, Loads, Leads,"),
]

BUGS = {
    "acknowledges-unsaved": ("std::min(index, saved_)", "BUG ? index : std::min(index, saved_)"),
    "counts-own-unsaved": ("matched{saved_}", "matched{BUG ? last_index() : saved_}"),
}


def edited(example):
    for old, new in EDITS:
        assert example.count(old) == 1, old
        example = example.replace(old, new)
    return example
