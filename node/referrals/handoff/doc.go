// Package handoff moves cases between this balai and others. Offers and answers go
// to the ledger through an outbox, the node pulls the ledger's events and applies
// them, and case files travel from node to node as sealed packets.
//
// People call Offer, Act, Read, List, Get and Outbox of a [Service]; other nodes call
// OpenPacket; Run drives the loops that send, pull and fetch. The Service itself makes offers,
// applies the ledger's events and recovers from a restore. Each other subject is a package under
// internal, which parts.go connects. They share the rows of package record.
//
// Two things are called a receipt. To people it is the proof of the handover: the act
// "receive" with its record. In outbox.Row.Receipt it is a tick that the node sends by
// itself, "deliver" or "read", and that moves no case.
//
// # From a click on Kirim rujukan (send referral) to the handover
//
//  1. Source, offer.go. The page (refer in node/web/referrals/handoffui) calls [Service.Offer]. If
//     the user may not sign, package drafts keeps the offer until the head's SignPrepared.
//     draft packs the file. queueOffer freezes the case and writes the handoff and an
//     outbox row. The request ends here, without having used the network.
//  2. Source, package outbox. Run wakes and calls try: sealAndSign seals a summary to
//     the destination's key and signs the command, and Ledger.Propose sends it. An
//     error leads to postpone, a refusal to handleRefusal.
//  3. Both ends, pull.go and apply.go. Pull reads the new event and calls applyEvent.
//     At the source closeAnsweredRows closes the outbox row. At the destination
//     newRecord puts the offer into the inbox, and a receipt reports it delivered.
//  4. Destination, act.go and package steps. The head accepts with [Service.Act]. Like every
//     act, this one then goes through steps 2 and 3; replication/ledger/moves.go says
//     which acts are legal. applyAtDestination schedules the download in package fetch.
//  5. Destination, package inbound. fetchPacket downloads the file. The source answers in
//     [Service.OpenPacket] (serve.go): package recipients asks the ledger, and sealPart encrypts.
//     unpack checks the digest against the offer, and adopt stores the case as arriving.
//     Package documents then fetches the documents singly, and the source asks
//     until all are confirmed. From now on,
//     package changes carries what either end adds to the other.
//  6. Destination, act.go. The person arrives and somebody calls Act with "receive", which
//     also writes the handover record (BAST). The outbox holds the command until
//     the record is here. Responsibility moves at the moment when the ledger commits it.
//     Care does not wait for that: record.BeginCare follows the signature, or a note of the arrival.
//  7. Both ends, apply.go. applyAtDestination makes the case editable (Cases.TakeOver).
//     applyAtSource leaves a stub (Cases.HandOver), and its page shows the handover.
//
// Until the handover, notes record the person's moves, and take them back: see journey.go in package record.
//
// If a transfer ends in any other way, applyAtSource thaws the case. That moves nobody: after an arrival,
// the destination goes on caring for the person. See lapse.go, and package journey for the rule.
// A service referral uses the same outbox and pull, but freezes no case and sends no file.
//
// Each step that lets something out asks package disclosure at its own moment. Package protective
// ends what a person has stopped, and tells the balai before of a new secret.
//
// Nothing of a case goes to a member that runs release 0.9 or earlier, or whose release is unknown. Config.Releases
// decides that, and each way out asks it: the outbox for the words of a step, OpenPacket for files, and the courier for notes.
//
// # Three rules
//
//   - What must be true together is one transaction: the freeze of a case with its audit
//     line and outbox row; the effects of events with the cursor.
//   - The node pulls and the ledger never pushes, because a push would miss the entries
//     that arrive inside a snapshot.
//   - The sender stores a command's bytes before it first sends them, and repeats those
//     bytes until the ledger answers. "Outcome unknown" is a state of the outbox, never
//     an answer to a person.
//
// The package does not know how rows are stored, what a case says, how the ledger is
// replicated, or who may do what: it uses the interfaces of [Config] for those.
package handoff
