package table

import (
	"errors"
	"fmt"
)

// A Fate says what becomes of the rows of a table when their balai merges into another or leaves the federation.
// Its server is wiped afterwards.
type Fate struct {
	Moves bool   // the successor gets the rows of each case that moves
	Lost  string // why it does not, or which rows it does not get
	Work  Work   // not empty: an unfinished row keeps its case from moving, and the balai from leaving
}

// Work names something that staff must finish before their balai ends. REST shows these words.
type Work string

// The kinds of work.
const (
	PrivacyWork   Work = "privacy"
	EntryWork     Work = "entries"
	InboundWork   Work = "inbound"
	OutsideWork   Work = "outside"
	PublicWork    Work = "public"
	ComplaintWork Work = "complaints"
	TripWork      Work = "trips"
)

// Works lists them all.
var Works = []Work{PrivacyWork, EntryWork, InboundWork, OutsideWork, PublicWork, ComplaintWork, TripWork}

// Moves reports whether the successor of a merged balai gets the rows. What travels in every transfer needs no Fate.
func (t Table) Moves() bool { return t.Travels() || t.Fate.Moves }

// Check names each table whose declaration is incomplete.
func Check(tables []Table) error {
	faults := []error{CheckScopes(tables)}
	for _, t := range tables {
		if !t.Moves() && t.Fate.Lost == "" {
			faults = append(faults, fmt.Errorf("table %q needs a fate at a merger: add it to fates in package table", t.Name))
		}
	}
	return errors.Join(faults...)
}

func fates(groups ...map[Name]Fate) bool {
	for _, group := range groups {
		for name, fate := range group {
			if declared[name].Fate != (Fate{}) {
				panic("table " + name + " has two fates")
			}
			declared[name].Fate = fate
		}
	}
	return true
}

func sharing(fate Fate, names []Name) map[Name]Fate {
	group := map[Name]Fate{}
	for _, name := range names {
		group[name] = fate
	}
	return group
}

// move declares tables that go with a case only in a merger: see caseload.Succession.
func move(names ...Name) map[Name]Fate { return sharing(Fate{Moves: true}, names) }

// moveExcept also says which rows stay behind.
func moveExcept(rows string, names ...Name) map[Name]Fate {
	return sharing(Fate{Moves: true, Lost: rows}, names)
}

// stay declares tables that only the last backup keeps.
func stay(why string, names ...Name) map[Name]Fate { return sharing(Fate{Lost: why}, names) }

// block declares tables whose rows stay, and must be finished first. Each needs a feature.TableHooks with Unfinished.
func block(work Work, names ...Name) map[Name]Fate {
	return sharing(Fate{Lost: "staff must finish them first", Work: work}, names)
}

var _ = fates(
	move(Limits, Deaths),
	moveExcept("holds that have ended", Holds),
	moveExcept("letters that nobody has signed", Letters),
	moveExcept("the successor itself, balai that the ledger lists for the case, and tracing contacts", Holders),
	moveExcept("those with a case that the successor does not get", Decisions, Relations),
	moveExcept("those of a relation that staff have removed", FamilyLinks),

	block(PrivacyWork, Requests, Erasures, Wishes),
	block(EntryWork, FieldEntries),
	block(InboundWork, PartnerReferrals),
	block(OutsideWork, Outsides),
	block(PublicWork, PublicRequests),
	block(ComplaintWork, Complaints),
	block(TripWork, TripPeople),

	stay("they belong to work that staff must finish first",
		WishWords, FieldCards, PartnerReferralCards, OutsideIndex, RequestCards, Appointments, Trips),
	stay("leaving waits until the other balai has all that it is owed",
		Handoffs, CaseHandoffs, Stubs, Correspondence, Outbox, LateAddenda, FilesAsked, CourierQueue, CourierBodies, Waivers,
		WorkOrders, PlacedOrders, RelayedRequests),
	stay("the successor has its own staff",
		Users, Tokens, Sessions, Grants, Notices, Seconds, Staff, Acknowledgements, Teams, PastTeams, TeamsByUser, Assignments,
		SectionRequests, DangerReadings, Reviews, ReturnChecks, SavedLists, FieldPacks, FieldReceipts, VisitReceipts),
	stay("the successor has its own partners, and gives out its own codes",
		Partners, PartnerUsers, PartnerSessions, PartnerSettings, Apps, AppUse, AppTokens, Webhooks, PartnerEvents, SiteChecks,
		ReplyCodes, RequestCodes, SenderNumbers),
	stay("the successor has its own houses, courses, counter and settings",
		Houses, Beds, RollCalls, Courses, Enrolments, WorkshopPromises, Tickets, OpenTickets, Visitors, Forms, Settings),
	stay("they record what this balai did, and its last backup keeps them",
		Audit, AuditByCase, BreakGlass, Incidents, Numbers, LetterCards, LetterNumbers, LetterLookups, Reports, ReportEntries,
		ReportRevisions, MonthCounts, BedNights, DeskMonths, Imports, ImportedArchives, Batches, BatchItems),
	stay("the signed list stays, and its office moves as a recipient of the person's data", Proposals, Nominees),
	stay("nobody has saved or approved them", Drafts, Prepared, PreparedIndex, ImportRows),
	stay("they are not in a case file until staff enter them again", SetAside),
	stay("they were entered in error", RetractedRows),
	stay("only the balai that made a change takes it back", Changes),
	stay("they belong to the reports of this balai, and its last backup keeps them",
		AidChanges, CountedAsErased, ErasedCounts, RegisterHistory),
	stay("they name this balai's staff and units", LostAccess),
	stay("they describe this balai's own register", RegisterRows, MadeConfidential),
	stay("a question to other balai ends when its case moves",
		Inquiries, InquiryIndex, HeardInquiries, TracingQuestions, TracingNotices, TracingContacts, TracingMatters, TracingHeard),
	stay("the successor derives its own from the cases", Handles, Travellers, Portraits, DoseDigests),
	stay("the successor's head decides what it answers", NationalAnswers),
	stay("every member has its own copy", Directory, Circulars, CircularFiles, NationalMonths, NationalCounts),
	stay("they only limit or recognise repeated calls",
		Replays, RequestLoads, TracingCounts, CourierReceipts, CourierCounts, CourierPeers),
)
