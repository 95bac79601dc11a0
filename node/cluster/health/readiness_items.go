package health

import (
	"fmt"
	"net"
	"net/netip"
	"slices"
	"strings"
	"time"

	"serasi/node/domain"
)

// How old a backup and its test may be.
const (
	backupAgeMost = 26 * time.Hour
	provenAgeMost = 8 * 24 * time.Hour
)

const backupPeersWanted = 2

// The steps that an item shares with the check of the same fault.
const (
	copyElsewhereStep    = "Until this balai has a backup peer, keep a second copy on another disk: the setting backup-copy."
	askKeeperStep        = "Ask that balai whether its node is on and has room, or choose another backup peer."
	failingKeeperStep    = "What was damaged is sent again. If this stays, have its disk looked at and choose another backup peer."
	newerKeeperStep      = "If nobody worked in the time that /server-lama shows, the head gives that copy up, and no restore is needed. Otherwise restore with an invitation."
	budgetStep           = "They follow as fast as the connection allows. If the head has set a daily limit, the head can raise or remove it."
	damagedDocumentsStep = "Copy the older backups to a safe place before they age out, and look at the disk."
	holidaysStep         = "Ask the federation officers to publish the decree as one circular for all balai: " +
		"serasi circular publish holidays."
	publicCertificateStep = "Set public-acme, or name a certificate from a public authority in public-certificate."
)

// The steps that several items share.
var (
	inviteStep = step{text: "Invite another balai to join.", command: "serasi invite CODE", page: "/anggota"}
	keyStep    = step{text: "Make the recovery key and start the backups.", command: "serasi setup"}
	phoneStep  = step{text: "Enter the number that other balai call when this node is down.", page: "/direktori/balai"}
)

const (
	noKey   = "no recovery key is in use, so nothing is backed up"
	noPeers = "the federation has no other member yet"
)

func notAdmitted() ReadinessItem {
	next := step{who: ByOtherBalai, text: "Ask the inviting balai to get the approval of the federation officers."}
	return next.item(ItemWaiting, "this balai is not admitted yet")
}

func judgeAddress(f Facts, e *Evidence) ReadinessItem {
	a := f.Address
	if a == nil {
		return notAdmitted()
	}
	forward := step{
		text:    fmt.Sprintf("Forward TCP port %s at the router to this machine, and give the outside address.", a.port()),
		command: "serasi address HOST:PORT",
	}
	switch {
	case len(f.Peers) == 0 && IsPrivateAddress(a.At) && !f.Rehearsal:
		return todo(fmt.Sprintf("%s is a private address, which no balai outside this network can dial", a.At), forward)
	case len(f.Peers) == 0:
		return todo(noPeers, inviteStep)
	case cutOff(f) && f.expectedPeers() > 0:
		return unknown("no other balai is heard now", step{text: "Check the network connection of this machine.", page: "/pantau"})
	case a.unreachable():
		return todo(fmt.Sprintf("nobody reaches this node at %s, and no balai relays for it", a.At), forward)
	case !e.Reached.proves(a):
		return pending("no other balai has reached this node yet")
	case !f.Rehearsal && !f.hasStableMember():
		return lacksStableMember(a)
	case a.Closed:
		return proven(fmt.Sprintf("another balai has reached this node through a relay (%s)", domain.JoinCodes(a.Relays)))
	}
	return proven(fmt.Sprintf("another balai has dialled this node at %s", a.At))
}

// sharedAddresses are those behind the NAT of an internet provider (RFC 6598).
var sharedAddresses = netip.MustParsePrefix("100.64.0.0/10")

// IsPrivateAddress reports whether host:port is plainly out of reach from the internet. It asks no resolver.
func IsPrivateAddress(address string) bool {
	host, _, _ := net.SplitHostPort(address)
	ip, err := netip.ParseAddr(host)
	if err != nil {
		return !strings.Contains(host, ".") || strings.HasSuffix(strings.ToLower(host), ".local")
	}
	return !ip.IsGlobalUnicast() || ip.IsPrivate() || sharedAddresses.Contains(ip.Unmap())
}

func judgeCertificate(f Facts, e *Evidence) ReadinessItem {
	if f.Machine == nil || len(f.Machine.Links) == 0 {
		return pending("the port for staff is not open yet")
	}
	e.noteLinks(f.Machine.Links)
	if host := e.deadLink(f.Machine.Links); host != "" {
		next := step{text: "Put the present address into people-url and sign-in-url, and restart the node.", command: "serasi config show"}
		return todo(fmt.Sprintf("links lead to %s, which is no address of this machine", host), next)
	}
	var hosts []string
	for _, l := range f.Machine.Links {
		switch l.Fit {
		case LinkPlain:
		case LinkFits:
			hosts = append(hosts, l.Host)
		default:
			return l.unfit(f.Rehearsal)
		}
	}
	slices.Sort(hosts)
	if len(hosts) == 0 {
		return notApplicable("the pages use plain HTTP, on this machine only")
	}
	return proven(fmt.Sprintf("the certificate is valid for %s", strings.Join(slices.Compact(hosts), ", ")))
}

func (l Link) unfit(rehearsal bool) ReadinessItem {
	evidence := fmt.Sprintf("browsers refuse the certificate at %s", l.Host)
	switch {
	case l.Fit == LinkLoopback:
		return todo("the links of this node open only on the server itself", step{
			text:    "Set people to 0.0.0.0:8400 and people-url to what staff type. Behind a proxy, set people-proxy and people-url.",
			command: "serasi setup",
		})
	case l.Fit == LinkProxied && rehearsal:
		return unknown("a rehearsal does not connect to the proxy", step{text: "Open the link in a browser."})
	case l.Fit == LinkProxied:
		return pending(fmt.Sprintf("the certificate of the proxy at %s is not checked yet", l.Host))
	case l.Fit == LinkUnreachable:
		next := step{text: "Check that the proxy runs, and that its name leads to it from this server too."}
		return unknown(fmt.Sprintf("this node cannot connect to the proxy at %s", l.Host), next)
	case l.Fit == LinkProxyRefused:
		next := step{text: "Give the proxy a valid certificate. For an office's own authority, set trusted-authority."}
		return todo(evidence, next)
	case l.Public:
		return todo(evidence, step{text: publicCertificateStep, command: "serasi public show"})
	case l.Fit == LinkUncovered:
		return todo(evidence, step{text: newAuthorityStep, command: "serasi certificate new", page: "/sertifikat"})
	case l.Fit == LinkNextFits:
		return todo(evidence, step{text: changeOverStep, command: "serasi certificate switch", page: "/sertifikat"})
	}
	return todo(evidence, step{
		text:    "Name a valid certificate for that host in the setting certificate, or correct people-url and sign-in-url.",
		command: "serasi config show",
	})
}

func judgeRecoveryKey(f Facts, _ *Evidence) ReadinessItem {
	typed := f.Setup.KeyTypedBack
	next := step{text: typeKeyStep, command: "serasi recovery check"}
	switch {
	case f.Backup == nil || typed == nil:
		return unreadable()
	case !f.Backup.Keyed:
		return todo(noKey, keyStep)
	case typed.IsZero():
		return todo("nobody has typed the key in use back from paper", next)
	case hasExpired(*typed, f.Now):
		return todo("the sheet was last checked over a year ago", next)
	}
	return proven(fmt.Sprintf("it was typed back %s ago", span(domain.Since(f.Now, *typed))))
}

func judgeBackup(f Facts, _ *Evidence) ReadinessItem {
	b := f.Backup
	again := step{text: "Make a backup now.", page: "/cadangan"}
	switch {
	case b == nil:
		return unreadable()
	case !b.Keyed:
		return todo(noKey, keyStep)
	case b.Failed:
		return todo("the last backup failed; the log of the node has the cause", again)
	case b.Age < 0 || b.Proven < 0:
		return pending("no backup has been read back yet")
	case b.Age > backupAgeMost:
		return todo(fmt.Sprintf("it was made %s ago", span(b.Age)), again)
	case b.Proven > provenAgeMost:
		return todo(provenWords(b), again)
	}
	return proven(fmt.Sprintf("a backup was read back %s ago", span(b.Proven)))
}

func judgeBackupPeers(f Facts, _ *Evidence) ReadinessItem {
	switch {
	case f.Backup == nil:
		return unreadable()
	case !f.Backup.Keyed:
		return todo(noKey, keyStep)
	case f.Group == nil:
		return notAdmitted()
	case len(f.Peers) < backupPeersWanted:
		return todo("two backup peers need a federation of at least three members", inviteStep)
	case f.Backup.Keeping == nil || f.Backup.Keeping.Failed:
		return todo("the copy could not be made; the log of the node has the cause", peerStep(ByAdmin, copyElsewhereStep))
	}
	k := f.Backup.Keeping
	var complete []domain.BalaiCode
	result := pending("fewer than two backup peers are chosen")
	if k.settled() {
		result = todo(result.Evidence, peerStep(ByOtherBalai, "Have the nodes of the other balai started and upgraded."))
	}
	for _, peer := range k.BackupPeers {
		switch item := judgeCopy(f, peer); item.State {
		case ItemOK:
			complete = append(complete, peer.Balai)
		case ItemWaiting:
			result = item
		default:
			return item
		}
	}
	if len(complete) < backupPeersWanted {
		return result
	}
	return proven(fmt.Sprintf("rows and documents are held by %s", domain.JoinCodes(complete)))
}

func peerStep(who Assignee, text string) step {
	return step{who: who, text: text, command: "serasi keeper list", page: "/titipan"}
}

// judgeCopy judges the copy at one backup peer.
func judgeCopy(f Facts, k BackupPeer) ReadinessItem {
	at := func(words string) string { return fmt.Sprintf("backup peer %s: %s", k.Balai, words) }
	ask := peerStep(ByOtherBalai, askKeeperStep)
	heard := slices.ContainsFunc(f.Peers, func(p Peer) bool { return p.Code == k.Balai && !p.Silent(f) })
	switch behind := f.Backup.Keeping.behind(k, f.Now); {
	case k.Trouble == KeeperNewer:
		return todo(at("it has work that this node lacks"), peerStep(ByAdmin, newerKeeperStep))
	case k.Trouble == KeeperFails:
		return todo(at("what it read is not what it was given"), peerStep(ByOtherBalai, failingKeeperStep))
	case f.copyMayWait(k):
	case behind != "":
		return todo(at(behind), ask)
	case k.Until.IsZero():
		return pending(at("it has no whole copy yet"))
	case !heard || k.Trouble == KeeperSilent:
		return unknown(at("it does not answer now"), ask)
	case f.Backup.Keeping.lacksDocuments(k, f.Now):
		return todo(at(lackingWords(k)), peerStep(ByStaff, budgetStep))
	case k.Documents > 0:
		return pending(at(lackingWords(k)))
	}
	return proven("")
}

func judgeDocuments(f Facts, _ *Evidence) ReadinessItem {
	switch b := f.Backup; {
	case b == nil:
		return unreadable()
	case b.Damaged > 0:
		return todo(fmt.Sprintf("%d files on this disk do not open", b.Damaged), step{text: damagedDocumentsStep, page: "/cadangan"})
	case b.LostDocuments > 0:
		next := step{who: ByStaff, text: "Those who uploaded them have a task on their first page: upload each again, or give it up."}
		return todo(fmt.Sprintf("documents of which no copy was found: %d", b.LostDocuments), next)
	case b.LostOfPartners.Attachments > 0:
		next := step{who: ByStaff, text: "The page of each referral marks them. Ask the partner to send them again.", page: "/kotak"}
		return todo(fmt.Sprintf("lost documents of partners' referrals that wait for an answer: %d", b.LostOfPartners.Attachments), next)
	case len(b.LostOfPartners.ScansOf) > 0:
		next := step{who: ByStaff, text: "On the partner's page, upload each scan again and remove the lost one.", page: "/mitra"}
		return todo(fmt.Sprintf("partners with a lost scan of an agreement: %s", domain.JoinCodes(b.LostOfPartners.ScansOf)), next)
	}
	return proven("no backup or restore has found one missing")
}

func judgeTestMessage(f Facts, _ *Evidence) ReadinessItem {
	const page = "/akun/kabar"
	switch a := f.Setup.Alerting; {
	case a == nil:
		return unreadable()
	case !a.Configured:
		next := step{text: "Set mail-relay or call-gateway, and restart the node.", command: "serasi setup"}
		return todo("this node can send neither mail nor phone messages", next)
	case a.Confirmed && a.Muted:
		next := step{text: "Add this balai to those that you watch.", page: "/pantau/kabar"}
		return todo("messages arrive, but their recipients do not watch this balai", next)
	case a.Confirmed && hasExpired(a.ConfirmedAt, f.Now):
		return todo("a test message was last confirmed over a year ago", step{text: confirmMessageStep, page: page})
	case a.Confirmed:
		return proven("its recipient has confirmed that it arrived")
	case !a.Addressed:
		next := step{text: "Enter your mail address or phone number. A test message follows at once.", page: page}
		return todo("no IT admin has given an address for alerts", next)
	case a.Sent:
		return todo("it was sent, and nobody has confirmed it", step{text: confirmMessageStep, page: page})
	case a.Failing:
		next := step{text: "Check your address, the mail or call settings, and their server.", command: "serasi config check", page: page}
		return todo("the last message could not be sent", next)
	}
	return pending("the test message is being sent")
}

func judgePhone(f Facts, _ *Evidence) ReadinessItem {
	switch has := f.Setup.HasPhone; {
	case has == nil:
		return unreadable()
	case !*has:
		return todo("the directory has no phone number of this balai", phoneStep)
	}
	return proven("the number is in the directory")
}

// judgeMemberHealth believes only what other balai have signed, and only while they are heard.
func judgeMemberHealth(f Facts, _ *Evidence) ReadinessItem {
	var watchers, withoutPhone, silent []domain.BalaiCode
	for _, p := range f.Peers {
		if p.Said == nil {
			continue
		}
		hasPhone := slices.Contains(p.Said.Watches.WithPhone, f.Balai)
		switch {
		case !hasPhone && !slices.Contains(p.Said.Watches.WithoutPhone, f.Balai):
		case p.Silent(f) && !p.isExcused(f):
			silent = append(silent, p.Code)
		case hasPhone || f.NoCases: // the directory has no entry for a member without cases
			watchers = append(watchers, p.Code)
		default:
			withoutPhone = append(withoutPhone, p.Code)
		}
	}
	ask := step{
		who:  ByOtherBalai,
		text: "Ask the IT admin of a backup peer to confirm their own test message. Any other balai can also choose to watch this one.",
		page: "/pantau",
	}
	lacksPhone := fmt.Sprintf("the phone number of this balai is not known at %s", domain.JoinCodes(withoutPhone))
	switch {
	case f.Group == nil:
		return notAdmitted()
	case len(f.Peers) == 0:
		return todo(noPeers, inviteStep)
	case len(watchers) > 0:
		return proven(fmt.Sprintf("if this node fails, somebody is told at %s", domain.JoinCodes(watchers)))
	case len(withoutPhone) > 0 && judgePhone(f, nil).Holds():
		return pending(lacksPhone)
	case len(withoutPhone) > 0:
		return todo(lacksPhone, phoneStep)
	case len(silent) > 0:
		return unknown(fmt.Sprintf("those that watch this balai are not heard now: %s", domain.JoinCodes(silent)), ask)
	}
	return todo("no other balai says that it would tell somebody if this node fails", ask)
}

func judgeHolidays(f Facts, _ *Evidence) ReadinessItem {
	h := f.Setup.Holidays
	switch {
	case h == nil:
		return unreadable()
	case !h.Known:
		return proven(fmt.Sprintf("estimated dates serve for %d until its decree is entered", h.Year))
	}
	return proven(fmt.Sprintf("the calendar has the list for %d", h.Year))
}
