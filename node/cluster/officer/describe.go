package officer

import (
	"encoding/hex"
	"fmt"
	"slices"
	"strings"
	"unicode"

	"serasi/node/cluster/membership"
	"serasi/replication/ledger"
)

// A Description is a request in plain words.
type Description struct {
	Lines []string // safe to print on a terminal
	Word  string   // what the officer types to agree: the balai, version or act that it is about
	Check string   // what the officer should do first
}

// Describe says what a request does, in Indonesian unless the language is "en". The error is Invalid
// if the request cannot be put into words, or if its readable fields differ from what would be signed.
func (r Request) Describe(language string) (Description, error) {
	d := describer{request: r, english: language == "en", names: FindNames(r.Names...)}
	d.Check = d.pick("Bandingkan kode verifikasinya lewat telepon dengan yang meminta.", "Compare the fingerprint by phone with who asks.")
	if (len(r.Motions) == 0) == (len(r.Texts) == 0) {
		return Description{}, errUnknown
	}
	// Only harmless repetitions are allowed, so that no other decision can hide in a long list.
	for _, m := range r.Motions {
		if len(r.Motions) > 1 && m.Act != ledger.Reassign.String() {
			return Description{}, errUnknown
		}
		if err := d.motion(m); err != nil {
			return Description{}, err
		}
	}
	for _, t := range r.Texts {
		if err := d.text(t); err != nil {
			return Description{}, err
		}
	}
	d.Word = printable(d.Word)
	return d.Description, nil
}

type describer struct {
	Description
	request Request
	names   Names
	english bool
}

func (d *describer) pick(indonesian, english string) string {
	if d.english {
		return english
	}
	return indonesian
}

func (d *describer) say(indonesian, english string, values ...any) {
	d.add(fmt.Sprintf(d.pick(indonesian, english), values...))
}

func (d *describer) add(line string) { d.Lines = append(d.Lines, printable(line)) }

// printable replaces what could move the cursor or reorder a line.
func printable(s string) string {
	return strings.Map(func(r rune) rune {
		if unicode.IsGraphic(r) {
			return r
		}
		return ' '
	}, s)
}

// motion describes m from the ledger's own types, which encode to the signed bytes.
func (d *describer) motion(m membership.Motion) error {
	signed, body, err := verifyMotion(m)
	if err != nil {
		return err
	}
	d.Word = signed.Act.String()
	balai := signed.Subject.Name
	if signed.Subject.Kind == ledger.OfMember {
		d.Word = balai
	}
	switch body := body.(type) {
	case *ledger.CouncilBody:
		d.council(body)
	case *ledger.SeatBody:
		d.say("Ubah server inti. Sesudahnya hanya balai ini yang menjadi server inti: %s",
			"Change the voters. Afterwards only these balai vote: %s", strings.Trim(fmt.Sprint(body.Voters), "[]"))
	case *ledger.SucceedBody:
		d.say("%s melebur ke balai lain dan tidak menerima rujukan lagi. Penerus: %s",
			"%s becomes part of another balai and takes no handoffs any more. Successor: %s", balai, body.Successor)
	case *ledger.SwitchBody:
		d.switchVersion(body, *m.Terms)
	case *ledger.ReassignBody:
		d.reassignment(signed.Subject, body, *m.Terms)
	case *ledger.VoidBody:
		d.say("Batalkan yang ditandatangani kunci lama %s sejak peristiwa %d (%s UTC).",
			"Void what the former keys of %s signed from event %d on (%s UTC).",
			balai, body.From, body.Since.Time().UTC().Format("2006-01-02 15:04"))
		d.say("Laporan bulanan dan surat sejak itu tidak berlaku lagi. Serah terima di catatan antarbalai tetap.",
			"Monthly reports and letters since then count no more. Handoffs in the ledger stay.")
	case *ledger.RecoverBody:
		d.Word = string(body.Survivor)
		d.say("Pulihkan federasi dari %s saja, mulai dari peristiwa %d.",
			"Recover the federation from %s alone, beginning at event %d.", body.Survivor, body.Base)
		d.say("Semua balai lain terputus sampai menjalankan serasi restore. Setujui hanya bila mayoritas server inti hilang.",
			"All other balai are cut off until they run serasi restore. Agree only if a majority of the voters is lost.")
	default:
		return d.motionWithoutTerms(signed.Act, balai)
	}
	return nil
}

func (d *describer) motionWithoutTerms(act ledger.Act, balai string) error {
	switch act {
	case ledger.Activate:
		d.say("Terima sebuah server ke federasi sebagai balai %s.", "Admit a server to the federation as the balai %s.", balai)
		// The signed bytes do not tell the two cases apart in a way that a laptop can check.
		d.say("Bila %s sudah menjadi anggota, server ini menggantikan server lamanya dan boleh mengambil cadangannya.",
			"If %s is a member already, this server replaces its node and can fetch its backup.", balai)
		d.Check = d.pick("Telepon balai itu dan minta kode verifikasinya dibacakan.", "Call that balai and have its fingerprint read out.")
	case ledger.Suspend:
		d.say("Bekukan %s: balai itu terputus dari federasi untuk sementara.",
			"Suspend %s: it is cut off from the federation for a time.", balai)
	case ledger.Revoke:
		d.say("Cabut keanggotaan %s: balai itu terputus, dan hanya kembali dengan undangan baru.",
			"Revoke %s: it is cut off, and returns only with a new invitation.", balai)
	case ledger.SetBack:
		d.say("Waktu catatan antarbalai kembali ke jam server inti; yang sudah berakhir tetap berakhir.",
			"The ledger's time returns to the voters' clocks; what has ended stays ended.")
	default:
		return errUnknown
	}
	return nil
}

func (d *describer) reassignment(subject ledger.Subject, body *ledger.ReassignBody, terms membership.MotionTerms) {
	if subject.Kind == ledger.OfHandoff {
		d.say("Akhiri rujukan layanan %s. Kasusnya tetap di %s.", "End the service referral %s. Its case stays with %s.", subject, body.To)
		return
	}
	d.say("Berikan kasus %s kepada %s, yang sejak itu bertanggung jawab.",
		"Give the case %s to %s, which is responsible from then on.", subject, body.To)
	if terms.EvenIfSeen {
		d.say("Permintaan ini tidak menunggu sampai balai lamanya pasti berhenti mengubah kasus itu (tidak ikut ditandatangani).",
			"The request does not wait until its former balai has surely stopped editing it (not part of the signature).")
	}
}

func (d *describer) switchVersion(body *ledger.SwitchBody, terms membership.MotionTerms) {
	d.say("Berlakukan catatan antarbalai versi %d.", "Put version %d of the ledger in force.", body.Version)
	d.say("Versi tidak pernah mundur; server yang belum dimutakhirkan berhenti tersinkron.",
		"A version never goes back; nodes that were not upgraded stop following the ledger.")
	if len(terms.Without) > 0 {
		d.say("Menurut permintaan ini, balai berikut sudah hilang dan tidak ditunggu (tidak ikut ditandatangani): %s",
			"The request says that these balai are gone, and does not wait for them (not part of the signature): %s",
			strings.Trim(fmt.Sprint(terms.Without), "[]"))
	}
}

func (d *describer) council(body *ledger.CouncilBody) {
	d.say("Ubah susunan admin pusat. Sesudahnya %d dari %d admin pusat ini memutuskan, dan tidak ada yang lain:",
		"Change the council. Afterwards %d of these %d officers decide, and nobody else:", body.K, len(body.Officers))
	var after []string
	for _, public := range body.Officers {
		key := hex.EncodeToString(public)
		after = append(after, key)
		d.add("  " + d.names.Label(key))
	}
	d.say("Jumlah server inti: %d", "Seats of voters: %d", body.Seats)
	if body.Daily > 0 {
		d.say("Poin catatan antarbalai per balai per hari: %d", "Ledger points for each balai and day: %d", body.Daily)
	}
	if int(body.K) == len(after) {
		d.say("Peringatan: bila satu saja kunci ini hilang, tidak ada lagi yang dapat diputuskan.",
			"Warning: if even one of these keys is lost, nothing can be decided any more.")
	}
	d.say("Tanda tangan yang terkumpul untuk hal lain batal, juga untuk rilis. Edaran yang belum terbit gugur.",
		"Signatures gathered for other matters are void, also those on a release. Unpublished circulars lapse.")
	d.Check = d.pick("Setiap kunci dapat mengaku bernama apa saja: minta tiap admin pusat di atas membacakan kode verifikasi kuncinya.",
		"Any key can claim any name: have each officer above read out the fingerprint of their key.")

	today := d.request.Council
	if len(today.Officers) == 0 {
		return
	}
	d.say("Dibandingkan dengan dewan sekarang menurut server (%d dari %d, kode verifikasi dewan %s):",
		"Compared with today's council as the server lists it (%d of %d, council fingerprint %s):",
		today.K, len(today.Officers), today.Fingerprint())
	d.say("  Masuk: %s", "  Comes: %s", d.missing(after, today.Officers))
	d.say("  Keluar: %s", "  Goes: %s", d.missing(today.Officers, after))
}

// missing lists the keys that are not among the others.
func (d *describer) missing(keys, others []string) string {
	var labels []string
	for _, key := range keys {
		if !slices.Contains(others, key) {
			labels = append(labels, d.names.Label(key))
		}
	}
	if labels == nil {
		return d.pick("tidak ada", "nobody")
	}
	return strings.Join(labels, "; ")
}
