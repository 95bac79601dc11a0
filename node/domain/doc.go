// Package domain defines the domain model that all features share: a Case and its Person, the Actor who asks,
// the kinds of error, and the interfaces to the store and the audit log. It says what a valid record is and
// which step may follow which. The use cases are in node/cases/caseload and its neighbours; a type that only one
// feature needs lives there.
//
// It is ground floor: of our packages it imports only table and lists, and it does no
// I/O, reads no clock and draws no random number. Times and ids come in as arguments.
// Terms follow Permensos 16/2020 and 7/2021; the codes of a list are data with validity
// dates, because the law changes faster than a release.
//
// # Parts
//
//   - care: plans, services, stays, tasks, endings and the calendar
//   - forms: questions, answers, scores, and what a case lacks for its next stage
//   - referral: handoffs to other balai and referrals to partners
//   - table: the names of the store's tables
//   - lists: official lists, embedded as CSV
//   - caseworktest: a Store in memory, for tests
//
// # Reading order
//
//  1. people.go: a Person is a list of IdentityDetails.
//  2. case.go, stage.go, history.go, intake.go: a Case, its states, stages and history.
//  3. who.go, confidentiality.go, visibility.go: roles, actions, and who may see what.
//  4. tx.go, trail.go: one use case is one transaction with its audit line.
//  5. error.go, check.go, say.go: errors, checks of input, and their translation.
//
// # Glossary
//
//	balai         a social-rehabilitation centre (since 2022 "sentra"); it runs one node
//	kepala balai  its head, who signs referrals and the monthly report
//	peksos        pekerja sosial: the social worker who leads a case
//	loket         the front desk, which registers whoever comes
//	PPKS          a person in need of social welfare services; there are 26 categories
//	PM            penerima manfaat: a beneficiary, a PPKS who has agreed to be served
//	klaster       a target group, such as children, older people or people with disabilities
//	ragam         a kind of disability: physical, intellectual, mental or sensory
//	ATENSI        the rehabilitation service: seven stages, and seven components K1 to K7
//	rujukan       a referral to another balai or to a partner
//	BAST          Berita Acara Serah Terima: the handover record, which both sides sign
//	F1 to F12     the forms: F1 intake, F3 assessment, F7 referral, F8 BAST, F12 report
//	NIK           the 16-digit population number; many who come have none
//	KTP, KK       the identity card and the family card
//	Dukcapil      the civil registry, which issues NIK, KTP and KK
//	Dinsos, LKS   a local government's social office; a non-governmental welfare institution
//	kabupaten     a regency: like a kota (city), below a province and above a kecamatan
//	ABH, NAPZA    secrecy groups, like HIV: children in contact with the law; drug abuse
//	TPPO          the secrecy group for human trafficking and sexual violence
//	UU, Permensos a law; a regulation of the Minister of Social Affairs
//
// # Words of two meanings
//
// The package tells which one is meant.
//
//	visit     frontdesk: somebody's call at the front desk. caseload: a
//	          home visit, kept as a note. care: a contact in after-care. outreach: a kind of trip
//	line      an AuditEntry. In lists: a row. Between balai: the network
//	words     any text for people. Language.Words translates it; web/words is the pages' catalogue
//	Card      the short form that a list shows: of a case (here), a form (forms), a letter
//	          (letter), a partner's referral (district) or a request from home (request)
//	Book      sheet: an uploaded workbook. once: the writes already done. words: one language
//	Second    access: the prefix of the acts of a TwoPersonRequest. SecondFactor is the
//	          authenticator app, and has nothing to do with it
//	Echo      tasklist: who has answered a question of this balai since the asker last looked
//	Lamp      health: how a node is, in a word: healthy, not sure or cut off
//	Estate    membership: what the ledger says a balai answers for
//	exchange  the package of imports and exports; what moves between balai is in handoff
//	district  the package of referrals that partners send; the partners themselves are in partner
//	request   the package of what people ask from home, not of HTTP; some files import it as asking
package domain
