package staffapi

import (
	"cmp"
	"path"
	"reflect"
	"strings"
)

// publishedNames keeps the name of a schema when its Go type has another one: generated clients and codes.json
// depend on these names. To rename a type that REST shows, add a line such as "letter.View": "LetterView". It also
// holds inside Page[...], Record[...] and lists. TestPublishedSchemasStay tells when a line is missing.
var publishedNames = map[string]string{
	"staffapi.issuedToken":        "Issued",
	"staffapi.openedCase":         "Opened",
	"staffapi.sheetSignatureBody": "SignInBody",
	"care.Board":                  "PageHouseView",
	"care.File":                   "CareFile",
	"care.Moment":                 "CareMoment",
	"multisig.Approval":           "OfficerApproval",
	"danger.Lowered":              "DangerLowered",
	"danger.Lowering":             "DangerLowering",
	"danger.Mark":                 "DangerMark",
	"danger.Sign":                 "DangerSign",
	"danger.Told":                 "DangerTold",
	"forms.SavedSection":          "FormAnswer",
	"forms.Card":                  "FormCard",
	"forms.Change":                "FormChange",
	"forms.Preview":               "FormPreview",
	"forms.Request":               "SectionRequest",
	"care.Slot":                   "DoseSlot",
	"medchart.Status":             "MedicineStatus",
	"medchart.LineStatus":         "MedicineLineStatus",
	"medchart.Preview":            "MedicinePreview",
	"caseload.Session":            "ServiceSession",
	"forms.FormInstance":          "FormSheet",
	"forms.Signature":             "FormSignature",
	"letter.Card":                 "LetterCard",
	"letter.Part":                 "LetterPart",
	"letter.Row":                  "LetterRow",
	"letter.Seal":                 "LetterSeal",
	"letter.Settings":             "LetterSettings",
	"letter.Signer":               "LetterSigner",
	"letter.Step":                 "LetterStep",
	"letter.Verdict":              "LetterVerdict",
	"letter.View":                 "LetterView",
	"national.Column":             "CountryColumn",
	"national.Count":              "CountryCount",
	"familytracing.Agreement":     "TracingAgreement",
	"familytracing.Asking":        "TracingAsking",
	"familytracing.Budget":        "TracingBudget",
	"familytracing.Colleague":     "TracingColleague",
	"familytracing.Contact":       "TracingContact",
	"familytracing.Details":       "TracingDetails",
	"familytracing.File":          "TracingFile",
	"familytracing.Judgement":     "TracingJudgement",
	"circular.Paper":              "CircularPaper",
	"circular.Text":               "CircularText",
	"familytracing.Keys":          "TracingKeys",
	"familytracing.Notice":        "TracingNotice",
	"familytracing.Posted":        "TracingPosted",
	"familytracing.Posting":       "TracingPosting",
	"familytracing.Question":      "TracingQuestion",
	"familytracing.Reunion":       "TracingReunion",
	"familytracing.Slip":          "TracingSlip",
	"band.Range":                  "CountRange",
	"flows.Summary":               "FlowSummary",
	"flows.Figures":               "FlowFigures",
	"flows.Times":                 "FlowTimes",
	"flows.Period":                "FlowPeriod",
	"flows.Route":                 "FlowRoute",
	"flows.Reason":                "FlowReason",
	"flows.Open":                  "OpenFlow",
	"question.Question":           "CountQuestion",
	"answers.Asked":               "AskedQuestion",
	"answers.Result":              "QuestionResult",
	"answers.Table":               "AnswerTable",
	"answers.Row":                 "AnswerRow",
	"answers.Balai":               "AnsweringBalai",
	"answers.Own":                 "OwnAnswer",
	"upgrade.Release":             "ProgramRelease",
	"upgrade.Releases":            "ProgramReleases",
	"report.Signature":            "ReportSignature",
	"datarights.News":             "WishNews",

	"access.TwoPersonChange":         "SecondChange",
	"access.TwoPersonRequest":        "Second",
	"care.Dormitory":                 "House",
	"care.DormitoryView":             "HouseView",
	"care.RelatedPersonDetails":      "SomeoneDetails",
	"caseload.RelatedPersonView":     "Around",
	"caseload.TimelineEntry":         "Moment",
	"caseload.VersionStamp":          "Mark",
	"datarights.NoticeDecision":      "WishDecision",
	"datarights.NoticeItem":          "WishThing",
	"datarights.NoticeLetter":        "WishLetter",
	"datarights.NoticeList":          "WishList",
	"datarights.NoticeReply":         "WishReply",
	"datarights.NoticeSheet":         "WishSheet",
	"datarights.NoticeView":          "WishView",
	"datarights.RecipientStatus":     "WishLine",
	"datarights.SubjectNotice":       "Wish",
	"domain.AuditEntry":              "Line",
	"domain.FieldError":              "Fault",
	"domain.HistoryEntry":            "Step",
	"domain.IdentityDetail":          "Claim",
	"forms.InstanceCard":             "SheetCard",
	"forms.InstanceView":             "SheetView",
	"health.BackupPeer":              "Keeper",
	"health.BackupPeerChoice":        "KeeperChoice",
	"health.BackupPeerStatus":        "Keepers",
	"health.ClusterHealth":           "Watch",
	"health.Finding":                 "Ailment",
	"health.MemberHealth":            "Watched",
	"health.StatedBackupPeer":        "StatedKeeper",
	"importexport.RowDormitory":      "RowHouse",
	"referral.NewDraft":              "NewPrepared",
	"referral.NewPartnerReferral":    "NewOutside",
	"referral.PartnerReferral":       "Outside",
	"referral.PartnerReferralMoment": "OutsideMoment",
	"referral.PartnerReferralNote":   "OutsideNote",
	"referral.StepInput":             "Said",
	"shift.DormitoryEvent":           "HouseEvent",
	"shift.DormitoryShift":           "HouseShift",
	"todo.TaskItem":                  "Errand",
	"tasklist.TaskItems":             "Errands",

	// A type without a name of its own, such as a list, is keyed by the name that it would get.
	"ListCarer":         "CarerList",
	"ListConsent":       "ConsentList",
	"ListDouble":        "DoublesOut",
	"ListForm":          "FormList",
	"ListHeardInquiry":  "HeardList",
	"ListInquiry":       "InquiryList",
	"ListListedBalai":   "DirectoryList",
	"ListMember":        "MemberList",
	"ListMonthLine":     "MonthsOut",
	"ListPartner":       "PartnerList",
	"ListPreparedView":  "PreparedList",
	"ListRegisterEntry": "RegisterList",
	"ListRegistered":    "RegisteredList",
	"ListSecond":        "SecondList",
	"ListStaff":         "StaffList",
	"ListToken":         "TokenList",
	"ListUpload":        "ImportsOut",
	"ListUser":          "UserList",
}

// schemaName names the schema of t: domain.Page[domain.Card] is PageCard, and the hint []domain.Look is ListLook.
func schemaName(t reflect.Type, hint string) (name string) {
	for t.Kind() == reflect.Pointer {
		t = t.Elem()
	}
	if t.Name() != "" {
		hint = t.String()
	}
	isSeparator := func(r rune) bool { return strings.ContainsRune("[]*,", r) }
	for part := range strings.FieldsFuncSeq(strings.ReplaceAll(hint, "[]", "List["), isSeparator) {
		part = cmp.Or(publishedNames[path.Base(part)], part[strings.LastIndex(part, ".")+1:])
		name += strings.ToUpper(part[:1]) + part[1:]
	}
	return cmp.Or(publishedNames[name], name)
}
