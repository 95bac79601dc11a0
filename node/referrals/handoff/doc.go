// Package handoff moves cases between this balai and others. Offers and answers go
// to the ledger through an outbox, the node reads the ledger's events and applies
// them, and case files go directly from node to node, encrypted.
//
// Staff call Offer, Act, Read, List, Get and Outbox of a [Service], and other nodes call
// OpenPacket. Run drives the loops that send commands, apply events and download files.
// The Service itself makes offers, applies the ledger's events and recovers from a restore. Everything else
// is a package under internal, and parts.go connects them. They share the rows of package record.
//
// # Terms
//
//   - A handoff is a transfer, which moves the responsibility for a case, or a service referral, which does not.
//   - An offer is the first command of a handoff. The source (sending balai) makes it, and the destination (receiving balai) answers.
//   - The ledger is the log that all balai replicate with Raft. It alone decides which balai is responsible for a case.
//   - A step (ledger.Act) is one action in a handoff, such as accept or depart. A node signs it as a command.
//     When the ledger commits the command, it becomes a numbered event.
//   - A frozen (locked) case accepts no edits, only added entries (addenda). To thaw it makes it editable again.
//   - A packet is a case file that was exported for another balai. To seal is to encrypt to the other balai's public key.
//   - A handle is the random id by which all balai know one case. Each node also has a local id for it.
//   - A receipt is a command that the node sends by itself to report a message as delivered or read. It moves no case.
//     The step "receive" is something else: it is the handover.
//
// # From a click on Kirim rujukan (send referral) to the handover
//
//  1. Source, offer.go. The page (refer in node/web/referrals/handoffui) calls [Service.Offer]. If
//     the user may not sign, package drafts keeps the offer until the head calls SignPrepared.
//     packOffer packs the file. queueOffer locks the case, and writes the handoff and an
//     outbox row. The request ends here, without having used the network.
//  2. Source, send.go in package outbox. Run wakes up and calls try, for many commands at once. sealAndSign encrypts a summary with
//     the destination's key and signs the command, and propose sends it to the ledger.
//  3. Both ends, pull.go and apply.go. Pull reads the new event and calls applyEvent.
//     At the source, closeAnsweredRows closes the outbox row. At the destination,
//     newRecord puts the offer into the inbox, and a receipt reports it as delivered.
//  4. Destination, act.go and package steps. The head accepts with [Service.Act]. Like every
//     step, this one then goes through 2 and 3. replication/ledger/moves.go says
//     which steps are legal. applyAtDestination schedules the download in package fetch.
//  5. Destination, file.go in package inbound. fetchPacket downloads the file. The source answers in
//     [Service.OpenPacket] (serve.go): package recipients asks the ledger, and sealPart encrypts.
//     unpack checks the digest against the offer, and adopt stores the case as arriving.
//     Package documents then fetches the documents, and the source waits until all are confirmed.
//     From now on, package changes sends each end the entries that the other end adds.
//  6. Destination, act.go. The person arrives and somebody calls Act with "receive", which
//     also writes the handover record (BAST). The outbox holds the command until
//     the case file has arrived. Responsibility moves at the moment when the ledger commits the command.
//     Care does not wait for that: record.BeginCare follows the signature, or a note of the arrival.
//  7. Both ends, apply.go. takeOverCase makes the case editable at the destination.
//     handOverCase leaves a read-only copy at the source, whose page shows the handover.
//
// Until a transfer is completed, the two balai tell each other where the person is in direct messages (notes), which staff
// can retract. See journey.go in package record.
//
// If a transfer is declined, withdrawn, cancelled or times out, thawCase makes the case editable at the source again.
// If the person has already arrived, the destination goes on caring for them. See lapse.go, and package journey for the rule.
// A service referral uses the same outbox and events, but locks no case and sends no file.
//
// # When the source crashes
//
// Nothing that a transfer needs is kept only in memory, so there is no recovery code for a crash.
// After a restart, Run starts the same loops, and they continue from the stored rows.
//
//   - Before the transaction of the offer commits, the case is not frozen and no offer exists.
//     A packet that was already written belongs to no row, so Housekeeper.sweep in node/server/housekeeping deletes it
//     once it is a day old.
//   - That transaction writes the freeze, the handoff, the outbox row and the audit entry together.
//     So a frozen case always has a queued command, and the outbox finds its row after a restart.
//   - The outbox stores the signed bytes before it first sends them. If the row has no bytes, nothing was
//     sent, and the outbox signs it now. If it has bytes, the outbox sends the same bytes again.
//   - The ledger remembers the id of each command that it has committed, and answers a repetition with the
//     first result. So the offer takes effect once, however often it is sent.
//   - The ledger's answer does not close the outbox row. Pull closes it, in the transaction that applies the event and
//     advances the cursor. So an answer that was lost in a crash is not needed, and no event is applied twice.
//   - If the ledger refuses the offer for good, one transaction closes the row and thaws the case.
//     After a crash before that transaction, the same bytes are refused again.
//
// The node reads events from its copy of the ledger, because a callback would miss those that arrive inside a Raft snapshot.
// A node that comes back from a backup has lost rows, which is a harder case. See restore.go and applyrestored.go.
// It has also lost the key to the summaries and messages that were sent to it meanwhile. Package resend asks their authors for them.
//
// # What may be sent to another balai
//
// Each step that sends personal data checks the person's consent (package disclosure) at the moment of sending. Package protective
// ends a handoff when the person withdraws consent, and tells the balai that had the case earlier when a case becomes confidential.
//
// No case data goes to a balai that runs version 1.0 or earlier, or whose version is unknown. Config.Releases
// decides that. The outbox asks it for the message of a step, OpenPacket for files, and Config.Courier for direct messages.
//
// The package does not know how rows are stored, what a case says, how the ledger is
// replicated, or who may do what. It uses the interfaces of [Config] for those.
package handoff
