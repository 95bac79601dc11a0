package tasklist

import (
	"cmp"
	"strconv"
	"strings"

	"serasi/node/domain"
	"serasi/node/domain/care"
	"serasi/node/domain/forms"
	"serasi/node/domain/todo"
	"serasi/node/platform/access"
)

// formsBelow says what to add to the Page of a task to reach its form. The other kinds have it on that page.
var formsBelow = map[string]string{
	Resting:          "/catatan",
	SectionGivenBack: "?minta=1#rekan",
	SectionStuck:     "?minta=1#rekan",
	ToArrange:        "/berangkat",
	JourneyOut:       "/berangkat",
	JourneyIn:        "/serah-terima",
	ToReconcile:      "/cocokkan",
	ToConfirmReturn:  "/sudah-kembali",
	ToBringBack:      "/sudah-kembali",
	ToAgreeToCancel:  "/setuju-batal",
}

// formsOfDues are the pages of a case that end a derived task. The others have a page of their own.
var formsOfDues = map[string]string{
	care.DueStage:   "?lanjut=1",
	care.DueConsent: "/persetujuan?hal=" + domain.ForProcessing,
	care.DueDouble:  "/ganda",

	care.DueAssessment: "/formulir/" + forms.Assessment,
	care.DuePlan:       "/rencana/tujuan",
}

// FormOfDue returns the address of the form that ends d.
func FormOfDue(d care.Due) string {
	if d.Kind == care.DueAftercare {
		return "/kasus/" + string(d.Case) + "/pascalayanan/baru?bulan=" + strconv.Itoa(d.Step)
	}
	return "/kasus/" + string(d.Case) + cmp.Or(formsOfDues[d.Kind], "/tugas/"+string(d.ID))
}

// formOf returns the address of the form that ends a task, or of what an acknowledged task is about.
func formOf(f candidate, by domain.Actor) string {
	switch {
	case f.Secret:
		return f.Page()
	case f.Form != "": // it depends on more than the kind
		return f.Form
	case f.Kind == ToCloseAfterDeath:
		return "/kasus/" + string(f.Case) + "/terminasi"
	case f.Kind == NewsRegistered: // the counter does not read cases
		return ""
	case f.due != nil:
		return FormOfDue(*f.due)
	case f.Notice != nil:
		return pageOfNotice(*f.Notice, by)
	}
	return f.Page() + formsBelow[f.Kind]
}

// pagesOfNotices are addresses in which * stands for Notice.About.
var pagesOfNotices = map[string]string{
	access.NoticeIncident: "/privasi/insiden/*",
	access.NoticeErasure:  "/privasi/hapus/*",
	access.NoticeUnsent:   "/privasi/hapus/*",

	access.NoticeHoldUntold:    "/kasus/*/privasi",
	access.NoticeHoldEndUntold: "/kasus/*/privasi",
	access.NoticeHoldEnded:     "/kasus/*/privasi",

	access.NoticeClosed:      "*",
	access.NoticeOverruled:   "*",
	access.NoticeFreed:       "/pertanyaan/*",
	access.NoticeWebhook:     "/mitra/*/webhook",
	access.NoticeUndelivered: "/mitra/*/webhook",
	access.NoticeAdminAsked:  "/penegasan",
	access.NoticeAdminMade:   "/penegasan",
	access.NoticeCircular:    "/edaran/*",
	access.NoticeMerger:      "/penggabungan",
	access.NoticeMergerDone:  "/penggabungan",
	access.NoticeFormDraft:   "/susun-formulir/*",
	access.NoticeReport:      "/laporan/*",
	access.NoticeLetter:      "/rujukan/luar/*",
}

// pageOfNotice returns the address of what a notice is about, or "".
func pageOfNotice(n todo.Notice, by domain.Actor) string {
	may := func(act domain.Action) bool { return access.Authorizer{}.Ever(by, act) }
	page, ofCase := pagesOfNotices[n.Kind], "/kasus/"+string(n.Case)
	emergency := n.Kind == access.NoticeGlass || n.Kind == access.NoticeMisused
	switch {
	case page == "/penegasan" && !may(domain.Confirm):
		return ""
	case page != "":
		return strings.Replace(page, "*", n.About, 1)
	case strings.HasPrefix(n.Kind, access.NoticeRefused):
		return "/rujukan/" + n.About
	case n.Case == "":
		return ""
	case n.Kind == access.NoticeAsked && n.About != "": // the case that was opened can be joined there
		return ofCase + "/berkas#ganda"
	case n.Kind == access.NoticeRequest && may(domain.Oversee):
		return "/privasi/permintaan/" + string(n.Case) + "/" + n.About
	case emergency && may(domain.Oversee):
		return "/privasi/darurat/" + string(n.Case) + "/" + n.About
	case emergency:
		return ofCase + "/akses"
	}
	return ofCase
}
