// Package federation tracks cluster membership by gossip: which members are reachable, how far each has applied
// the ledger, their clock offsets, and the services that each offers (the directory). It keeps a signed
// statement of each member under each topic: see Gossip.State. Open starts it, Gossip answers.
//
// All of it is a claim or a hint. Gossip never says who is a member, whose key
// is whose, who votes, or who is responsible for a case: the registry and the
// ledger do. It runs over memberlist, which is told about members only, and
// over connections of federation/link, so every byte comes from a proven node.
//
// memberlist calls its delegates under its own lock. The delegates here only copy and
// signal a channel; they never call memberlist.
package federation
