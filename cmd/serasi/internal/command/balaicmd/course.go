package balaicmd

import (
	"cmp"
	"context"
	"io"
	"slices"
	"strings"

	"github.com/spf13/cobra"

	"serasi/cmd/serasi/internal/cli"
	"serasi/cmd/serasi/internal/cli/format"
	"serasi/node/client"
)

func (a Commands) CourseCommand() *cobra.Command {
	return a.Group("course", a.T("Kursus: tempat, masa, dan peserta", "Courses: places, period and participants"),
		a.courseList(), a.courseAdd(), a.courseChange(), a.courseShow(), a.courseEnrol())
}

func (a Commands) courseList() *cobra.Command {
	var show string
	cmd := cli.List[client.CourseView]{
		Page: func(ctx context.Context, c *client.Client, cursor string) (client.Page[client.CourseView], error) {
			list, err := c.ListCourses(ctx, client.ListCoursesQuery{Show: show, Cursor: cursor})
			return client.Page[client.CourseView]{Items: list.Items, Next: list.Next}, err
		},
		CSV: func(ctx context.Context, c *client.Client) (io.ReadCloser, error) {
			return c.ListCoursesCSV(ctx, client.ListCoursesCSVQuery{Show: show})
		},
		Columns: a.Columns("KURSUS|MULAI|SAMPAI|TEMPAT|KOSONG|ID", "COURSE|FROM|UNTIL|PLACES|FREE|ID"),
		Row: func(v client.CourseView) []string {
			return []string{v.Name, v.From, v.Until, format.Number(v.Places), format.Number(v.Free), v.ID}
		},
	}.Command(a.App, "list", a.T("Daftar kursus", "List courses"))
	cmd.Flags().StringVar(&show, "show", "", "rencana, berjalan, selesai")
	return cmd
}

// findCourse takes the ID of a course, or the name of one that is not over.
func (a Commands) findCourse(ctx context.Context, c *client.Client, ref string) (client.CourseView, error) {
	if !cli.IsID(ref) {
		list, err := c.ListCourses(ctx, client.ListCoursesQuery{})
		named := slices.DeleteFunc(list.Items, func(v client.CourseView) bool { return !strings.EqualFold(v.Name, ref) })
		v, unknown := cli.OnlyMatch(a.App, named, "course")
		if err := cmp.Or(err, unknown); err != nil {
			return v, err
		}
		ref = v.ID
	}
	return c.GetCourse(ctx, ref)
}

func (a Commands) showCourse(v client.CourseView, err error) error {
	if err != nil {
		return err
	}
	pairs := []string{
		a.T("kursus", "course"), v.Name,
		a.T("masa", "period"), v.From + " – " + v.Until,
		a.T("kosong", "free"), format.Number(v.Free) + "/" + format.Number(v.Places),
	}
	for _, p := range v.Participants {
		pairs = append(pairs, p.Number, p.Name+", "+p.State)
	}
	return a.Facts(v, pairs...)
}

func (a Commands) courseFlags(cmd *cobra.Command, in *client.CourseDetails) *cobra.Command {
	cmd.Flags().StringVar(&in.Trade, "trade", "", "menjahit, otomotif, barista, ..., lainnya")
	cmd.Flags().StringVar(&in.From, "from", "", a.T("hari pertama", "first day"))
	cmd.Flags().StringVar(&in.Until, "until", "", a.T("hari terakhir", "last day"))
	cmd.Flags().IntVar(&in.Places, "places", 0, a.T("jumlah tempat", "number of places"))
	cmd.Flags().StringVar(&in.Instructor, "instructor", "", a.T("nama instruktur", "name of the instructor"))
	return cmd
}

func (a Commands) courseAdd() *cobra.Command {
	var in client.CourseDetails
	return a.courseFlags(a.SignedInCommand("add NAME", a.T("Buka kursus", "Open a course"),
		func(ctx context.Context, c *client.Client, args []string) error {
			in.Name = args[0]
			return a.showCourse(c.AddCourse(ctx, in))
		}), &in)
}

func (a Commands) courseChange() *cobra.Command {
	var in client.CourseDetails
	cmd := a.SignedInCommand("change COURSE", a.T("Ubah atau batalkan kursus", "Change or cancel a course"),
		func(ctx context.Context, c *client.Client, args []string) error {
			v, err := a.findCourse(ctx, c, args[0])
			if err != nil {
				return err
			}
			return a.showCourse(c.ChangeCourse(ctx, v.ID, v.Version, client.CourseDetails{
				Name:       cmp.Or(in.Name, v.Name),
				Trade:      cmp.Or(in.Trade, v.Trade),
				From:       cmp.Or(in.From, v.From),
				Until:      cmp.Or(in.Until, v.Until),
				Places:     cmp.Or(in.Places, v.Places),
				Instructor: cmp.Or(in.Instructor, v.Instructor),
				Cancelled:  in.Cancelled || v.Cancelled,
			}))
		})
	cmd.Flags().StringVar(&in.Name, "name", "", a.T("nama baru", "a new name"))
	cmd.Flags().BoolVar(&in.Cancelled, "cancel", false, a.T("kursus tidak jadi", "the course does not take place"))
	return a.courseFlags(cmd, &in)
}

func (a Commands) courseShow() *cobra.Command {
	var asCSV bool
	cmd := a.SignedInCommand("show COURSE", a.T("Satu kursus dengan pesertanya", "One course with its participants"),
		func(ctx context.Context, c *client.Client, args []string) error {
			v, err := a.findCourse(ctx, c, args[0])
			if err == nil && asCSV {
				return a.PrintFile(c.ListParticipantsCSV(ctx, v.ID))
			}
			return a.showCourse(v, err)
		})
	cmd.Flags().BoolVar(&asCSV, "csv", false, a.T("daftar peserta sebagai CSV, tanpa nama", "the class list as CSV, without names"))
	return cmd
}

func (a Commands) courseEnrol() *cobra.Command {
	var in client.Participation
	short := a.T("Daftarkan peserta, atau catat hasilnya", "Enrol a person, or record their result")
	cmd := a.SignedInCommand("enrol COURSE CASE", short, func(ctx context.Context, c *client.Client, args []string) error {
		v, err := a.findCourse(ctx, c, args[0])
		if err != nil {
			return err
		}
		id, err := a.CaseID(ctx, c, args[1])
		if err != nil {
			return err
		}
		return a.showCourse(c.SetParticipant(ctx, id, v.ID, in))
	})
	cmd.Flags().StringVar(&in.State, "state", "", "lulus, bekerja, usaha, berhenti")
	return cmd
}
