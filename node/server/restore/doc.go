// Package restore brings a balai's node back in an empty data folder, from a backup file or from the copy at its backup peers.
//
// Only [Run] builds such a folder. The commands restore, init --from and join --from call it, and so do the tests of whole nodes.
// [Inspect] changes nothing: it tells the command what a file holds, before the admin decides.
// Two packages below it serve the same command. Package restoreplan decides what a loss needs, of which Run is one step.
// Package repair fixes a damaged database in place, and needs no new folder.
//
// # Terms
//
//   - A backup peer is one of the two other balai that keep an encrypted copy of this one, a few seconds old (package peerbackup).
//   - The recovery key, on a sheet in the safe, opens that copy and the backup files. No other balai has it.
//   - The federation officers admit new keys for a node. A backup peer hands out its copy only to keys that they have admitted.
//     An application is the request for that, made with an invitation from any member. Its approval voids the former keys.
//   - An incarnation is one life of a node in the ledger, the log that all balai replicate. Each restore begins a new one.
//   - A revocation is a record of something that took access or data away: an erasure, a withdrawn consent, a lost role.
//     The backup peers keep a list of them beside the copy, so that older data cannot undo them.
//   - A former folder is a data folder that the command has set aside, named DIR.former-TIME.
//   - While access is suspended, staff can give care but little else. The review, by two people, ends that.
//
// # A lost disk
//
// The IT admin runs serasi restore on an empty machine, with the recovery sheet and an invitation. The command's loop
// (restorecmd in cmd/serasi) asks restoreplan.Choose for the next step, and gets Fetch. Each such step is a command of its
// own, so that it can run as a systemd unit; this one is restore again (nodecmd), which calls Run. takeSteps in restore.go then does this:
//
//  1. Find the sources, sources.go. loadApplication draws new keys, or loads those of an earlier try (application.go).
//     If there is a file, unpackFile fills the folder from it, and askWithKeysOfFile asks the members whether they have more.
//  2. Choose, choose.go. The facts from step 1 give the method. Without a file it is newestAfterApproval.
//  3. Build the folder, build.go. awaitApproval saves the keys, files the application and waits for the officers.
//     findCopies asks all members what they have. takeNewest downloads the copy that reaches furthest. Unless a file has
//     all of it, it replays that copy into a new database.
//     Package datadir skips the case numbers that lost work may have used, and suspends access.
//  4. Reapply revocations, revocations.go. The lists of the backup peers are stored in the folder.
//  5. Take over saved work, savedwork.go. A lost disk leaves no former folder, so there is none.
//  6. Rejoin, rejoin.go. The folder gets the new keys and a new incarnation. It has no ledger yet.
//  7. Review, review.go. The result has one link for each of the two reviewers.
//
// The command writes the lost node's settings, calls [Result.Finish], and starts the node. The running node does the rest:
//
//   - It copies the ledger from the other members (package member).
//   - It edits no case that the ledger knows until it has read what became of it. A case may have left after the backup,
//     and one that has arrived is fetched again (restore.go and applyrestored.go in package handoff).
//   - It carries out the stored revocations, and asks the backup peers that were silent (revocations.go in peerbackup).
//   - Two people open their links, and tick the access that must not return. That ends the suspension (review.go in package access).
//
// # A revert
//
// A machine that was set back to a snapshot still has valid keys and a working folder, so it starts, and Run is not involved yet.
//
//  1. At its start the node asks its backup peers (start.go in peerbackup). If one has work that it lacks, it records that
//     it is behind (behind.go), suspends access and reapplies the revocations. Staff can still save care.
//  2. The IT admin runs serasi restore. restoreplan.Choose returns SetAside, and the command renames the data folder.
//     The data folder is now empty, so steps 1 to 4 of a lost disk follow.
//  3. Step 5 compares the restored data with the former folder, and stores what staff saved there after the revert.
//     Finish moves that folder into the new one.
//  4. The started node merges the stored entries that only add, such as notes and doses, into their cases, and lists
//     the others for staff (takeover.go in package restorereview).
//
// If the backup peers have nothing more, restoreplan.Choose returns Rejoin. The node then keeps its folder, and only
// becomes a new incarnation (member.Rejoin).
//
// # When a restore is interrupted
//
// Run first writes a marker into datadir.RestoreFolder, and no node starts from a folder that has it. That folder also
// keeps the new keys and the downloads. The command deletes everything else (clearCutRestore in nodecmd), and the next
// try takes all steps again, so no step needs to know how far an earlier try came. It needs no second approval. It
// downloads again only the documents that an interrupted replay had already moved into the database.
package restore
