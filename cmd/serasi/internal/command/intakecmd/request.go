package intakecmd

import (
	"cmp"
	"context"
	"io"
	"strings"

	"github.com/spf13/cobra"

	"serasi/cmd/serasi/internal/cli"
	"serasi/cmd/serasi/internal/cli/exit"
	"serasi/cmd/serasi/internal/cli/format"
	"serasi/node/client"
)

const requestBidangHelp = "rehabilitasi, jaminan, pemberdayaan, kemiskinan"

func (a Commands) RequestCommand() *cobra.Command {
	return a.Group("request", a.T("Permohonan layanan dan pengaduan daring", "Requests and complaints from the public"),
		a.requestList(), a.requestShow(), a.requestAdd(), a.requestReply(), a.requestPass(), a.requestClose(), a.requestCase(),
		a.requestConsent(), a.requestCode())
}

func (a Commands) requestList() *cobra.Command {
	var state string
	cmd := cli.List[client.PublicRequest]{
		Page: func(ctx context.Context, c *client.Client, cursor string) (client.Page[client.PublicRequest], error) {
			page, err := c.ListPublicRequests(ctx, client.ListPublicRequestsQuery{State: state, Cursor: cursor})
			return client.Page[client.PublicRequest]{Items: page.Items, Next: page.Next}, err
		},
		CSV: func(ctx context.Context, c *client.Client) (io.ReadCloser, error) {
			return c.ListPublicRequestsCSV(ctx, client.ListPublicRequestsCSVQuery{State: state})
		},
		Columns: a.Columns("NOMOR|MASUK|STATUS|BATAS|TEMPAT", "NUMBER|RECEIVED|STATE|DUE|PLACE"),
		Row: func(r client.PublicRequest) []string {
			return []string{r.Number, a.Time(r.At), r.State, a.Time(r.Due), r.Said.Place}
		},
	}.Command(a.App, "list", a.T("Daftar permohonan", "List the requests"))
	cmd.Flags().StringVar(&state, "state", "", "waiting, appointments, passed, answered")
	return cmd
}

// findRequest takes an ID, or as much of a number as tells it from all others.
func (a Commands) findRequest(ctx context.Context, c *client.Client, name string) (none client.PublicRequest, _ error) {
	if len(name) != 32 {
		if name == "" || len(name) > len("P-4A7C21") { // a code must not get into an address, which a proxy may log
			return none, exit.Usagef("NUMBER", "%s", a.T("sebut nomor seperti P-4A7C21, bukan kodenya", "give a number such as P-4A7C21, not the code"))
		}
		page, err := c.ListPublicRequests(ctx, client.ListPublicRequestsQuery{Number: name})
		if err != nil {
			return none, err
		}
		if len(page.Items) != 1 {
			return none, exit.Usagef("NUMBER", a.T("cocok dengan %d permohonan", "fits %d requests"), len(page.Items))
		}
		name = page.Items[0].ID
	}
	return c.GetPublicRequest(ctx, name)
}

func (a Commands) printRequest(r client.PublicRequest, err error) error {
	if err != nil {
		return err
	}
	pairs := []string{
		a.T("Nomor", "Number"), r.Number,
		a.T("Status", "State"), strings.TrimSpace(r.State + " " + r.Outcome + " " + r.To),
		a.T("Ditarik", "Withdrawn"), format.Either(r.Withdrawn, a.T("ya", "yes"), ""),
		a.T("Diambil kembali oleh", "Taken back by"), format.Either(r.Recalled, r.From, ""),
		a.T("Tidak sampai ke", "Did not reach"), r.Bounced,
		a.T("Keluhan", "Complaint"), format.Either(r.Complaint, cmp.Or(r.Said.Topic, a.T("ya", "yes")), ""),
		a.T("Kebutuhan", "Need"), r.Said.Need,
		a.T("Nama", "Name"), r.Said.Name,
		a.T("Tempat", "Place"), r.Said.Place,
		a.T("Pemohon", "Asker"), strings.TrimSpace(r.Said.Asker + " " + r.Said.Reach),
		a.T("Janji", "Appointment"), strings.TrimSpace(r.Appointment.Day + " " + r.Appointment.Time),
	}
	for _, added := range r.Added {
		pairs = append(pairs, a.T("Tambahan", "Added"), added.Text)
	}
	for _, reply := range r.Replies {
		pairs = append(pairs, a.T("Balasan", "Reply"), reply.Text)
	}
	return a.Facts(r, append(pairs, a.T("Versi", "Version"), format.Number(r.Version))...)
}

func (a Commands) requestShow() *cobra.Command {
	return a.SignedInCommand("show NUMBER", a.T("Satu permohonan", "Show a request"),
		func(ctx context.Context, c *client.Client, args []string) error {
			return a.printRequest(a.findRequest(ctx, c, args[0]))
		})
}

func (a Commands) requestAdd() *cobra.Command {
	var in client.Submission
	cmd := a.SignedInCommand("add NEED", a.T("Catat permohonan dan tampilkan kodenya", "Take down a request and print its code"),
		func(ctx context.Context, c *client.Client, args []string) error {
			in.Need = args[0]
			return a.printIssuedCode(c.TakeDownPublicRequest(ctx, in))
		})
	f := cmd.Flags()
	f.StringVar(&in.Name, "name", "", a.T("yang perlu bantuan", "who needs help"))
	f.StringVar(&in.Age, "age", "", "child, adult, older")
	f.StringVar(&in.Relation, "relation", "", "self, family, neighbour, volunteer")
	f.BoolVar(&in.Complaint, "complaint", false, a.T("ini pengaduan", "it is a complaint"))
	f.StringVar(&in.Topic, "topic", "", "layanan, petugas, fasilitas, bantuan, data pribadi, lainnya")
	f.StringVar(&in.Place, "place", "", a.T("tempat calon PM", "where the person is"))
	f.StringVar(&in.Asker, "asker", "", a.T("yang meminta", "who asks"))
	f.StringVar(&in.Reach, "reach", "", a.T("cara menghubunginya", "how to reach the asker"))
	return cmd
}

// requestStep makes a verb that changes a request. Its user must have read any addition, withdrawal or recall.
func (a Commands) requestStep(verb, short string, do cli.Action[client.PublicRequest]) *cobra.Command {
	var seen uint64
	cmd := a.SignedInCommand(verb+" NUMBER", short, func(ctx context.Context, c *client.Client, args []string) error {
		r, err := a.findRequest(ctx, c, args[0])
		if err != nil {
			return err
		}
		if (seen != 0 || r.Withdrawn || r.Recalled || len(r.Added) > 0) && seen != r.Version {
			return exit.Usagef("--seen", "%s", a.T("permohonan ini berubah; baca dengan request show, lalu sebut versinya",
				"the request has changed; read it with request show, then give its version"))
		}
		return do(ctx, c, r)
	})
	cmd.Flags().Uint64Var(&seen, "seen", 0, a.T("versi yang sudah Anda baca", "the version that you have read"))
	return cmd
}

func (a Commands) requestReply() *cobra.Command {
	var in client.WriteBack
	cmd := a.requestStep("reply", a.T("Tulis pesan atau beri janji", "Write back or give an appointment"),
		func(ctx context.Context, c *client.Client, r client.PublicRequest) error {
			return a.printRequest(c.ReplyToPublicRequest(ctx, r.ID, r.Version, in))
		})
	cmd.Flags().StringVar(&in.Text, "text", "", a.T("untuk pemegang kode", "for whoever holds the code"))
	cmd.Flags().StringVar(&in.Appointment.Day, "day", "", a.T("hari janji, mis. 2027-01-04", "day, such as 2027-01-04"))
	cmd.Flags().StringVar(&in.Appointment.Time, "time", "", a.T("jam janji, mis. 09:00", "time, such as 09:00"))
	return cmd
}

func (a Commands) requestPass() *cobra.Command {
	var in client.RequestPassing
	cmd := a.requestStep("pass", a.T("Teruskan ke balai lain", "Pass it to another balai"),
		func(ctx context.Context, c *client.Client, r client.PublicRequest) error {
			return a.printRequest(c.PassPublicRequest(ctx, r.ID, r.Version, in))
		})
	cmd.Flags().StringVar(&in.Bidang, "bidang", "", requestBidangHelp)
	cmd.Flags().StringVar(&in.To, "to", "", a.T("kode balai", "code of the balai"))
	return cmd
}

func (a Commands) requestClose() *cobra.Command {
	var in client.RequestEnding
	cmd := a.requestStep("close", a.T("Selesaikan tanpa kasus", "Finish it without a case"),
		func(ctx context.Context, c *client.Client, r client.PublicRequest) error {
			return a.printRequest(c.ClosePublicRequest(ctx, r.ID, r.Version, in))
		})
	f := cmd.Flags()
	f.StringVar(&in.Outcome, "outcome", "closed", "served, referred, closed, spam")
	f.StringVar(&in.Bidang, "bidang", "", requestBidangHelp)
	f.StringVar(&in.Answer, "answer", "", a.T("untuk pemegang kode", "for whoever holds the code"))
	f.StringVar(&in.AgreedBy, "consent-by", "", a.T("yang setuju hasilnya terlihat: person atau guardian",
		"who agrees that the outcome is shown: person or guardian"))
	f.StringVar(&in.Known, "known", "", a.T("id kasus yang sudah dimiliki PM", "id of the case that the person has already"))
	return cmd
}

func (a Commands) requestCase() *cobra.Command {
	var in client.CaseFromRequest
	cmd := a.requestStep("case", a.T("Jadikan kasus", "Make it a case"),
		func(ctx context.Context, c *client.Client, r client.PublicRequest) error {
			opened, err := c.OpenCaseFromRequest(ctx, r.ID, r.Version, in)
			if err != nil {
				return err
			}
			for _, w := range opened.Warnings {
				a.Tell("%s", format.Plain(w.Words))
			}
			return a.Facts(opened, a.T("Kasus", "Case"), opened.Case.Number)
		})
	f := cmd.Flags()
	f.StringVar(&in.Urgency, "urgency", "normal", "24h, 3d, normal")
	f.StringVar(&in.Bidang, "bidang", "", requestBidangHelp)
	f.StringSliceVar(&in.Secrecy, "secrecy", nil, "ABH, NAPZA, HIV, TPPO")
	f.StringVar(&in.Consent.GivenBy, "consent-by", "", a.T("yang setuju pemohon mendapat informasi: person atau guardian",
		"who agrees that the requester gets updates: person or guardian"))
	return cmd
}

func (a Commands) printIssuedCode(issued client.IssuedCode, err error) error {
	if err != nil {
		return err
	}
	return a.Facts(issued, a.T("Nomor", "Number"), issued.Number, a.T("Kode", "Code"), issued.Code)
}

func newsConsentFlags(cmd *cobra.Command, givenBy, how *string) *cobra.Command {
	cmd.Flags().StringVar(givenBy, "consent-by", "", "person, guardian")
	cmd.Flags().StringVar(how, "how", "spoken", "written, spoken, thumbprint, guardian, video")
	return cmd
}

func (a Commands) requestConsent() *cobra.Command {
	var in client.NewsConsent
	cmd := a.requestStep("consent", a.T("Izinkan pemohon mengikuti kasusnya", "Let the asker follow the case"),
		func(ctx context.Context, c *client.Client, r client.PublicRequest) error {
			return a.printRequest(c.AgreeToNews(ctx, r.ID, r.Version, in))
		})
	return newsConsentFlags(cmd, &in.GivenBy, &in.How)
}

func (a Commands) requestCode() *cobra.Command {
	var in client.CodeOrder
	cmd := a.SignedInCommand("code CASE HOLDER", a.T("Buat kode untuk mengikuti kasus", "Make a code to follow a case"),
		a.WithCaseIDs(1, func(ctx context.Context, c *client.Client, args []string) error {
			in.Holder = args[1]
			return a.printIssuedCode(c.GiveCaseCode(ctx, args[0], in))
		}))
	return newsConsentFlags(cmd, &in.GivenBy, &in.How)
}

func (a Commands) publicHours() (cmd *cobra.Command) {
	var in client.BookingHours
	cmd = a.SignedInCommand("hours", a.T("Lihat atau ubah jam janji", "Show or change the booking hours"),
		func(ctx context.Context, c *client.Client, _ []string) error {
			hours, err := c.GetBookingHours(ctx)
			times, places := cmd.Flags().Changed("times"), cmd.Flags().Changed("places")
			if times {
				hours.Times = in.Times
			}
			if places {
				hours.Places = in.Places
			}
			if err == nil && (times || places) {
				hours.CallOff = in.CallOff
				hours, err = c.SetBookingHours(ctx, hours)
			}
			if err != nil {
				return err
			}
			return a.Facts(hours, a.T("Jam", "Times"), strings.Join(hours.Times, " "), a.T("Tempat", "Places"), format.Number(hours.Places),
				a.T("Janji yang tetap pada jam lama", "Still booked at a removed hour"), strings.Join(hours.Kept, " "),
				a.T("Janji yang dibatalkan", "Called off"), strings.Join(hours.Cancelled, " "))
		})
	cmd.Flags().StringSliceVar(&in.Times, "times", nil, a.T("mis. 09:00,14:00", "such as 09:00,14:00"))
	cmd.Flags().IntVar(&in.Places, "places", 0, a.T("orang pada jam yang sama", "people at the same time"))
	cmd.Flags().BoolVar(&in.CallOff, "call-off", false, a.T("batalkan janji pada jam yang dihapus", "call off the appointments at removed hours"))
	return cmd
}
