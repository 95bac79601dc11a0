package main

import (
	"cmp"
	"context"
	"io"
	"slices"
	"strings"

	"github.com/spf13/cobra"

	"serasi/node/client"
)

func (a *app) courseVerb() *cobra.Command {
	return a.group("course", a.t("Kursus: tempat, masa, dan peserta", "Courses: places, period and participants"),
		a.courseList(), a.courseAdd(), a.courseChange(), a.courseShow(), a.courseEnrol())
}

func (a *app) courseList() *cobra.Command {
	var show string
	cmd := listVerb[client.CourseView]{
		page: func(ctx context.Context, c *client.Client, cursor string) (client.Page[client.CourseView], error) {
			list, err := c.ListCourses(ctx, client.ListCoursesQuery{Show: show, Cursor: cursor})
			return client.Page[client.CourseView]{Items: list.Items, Next: list.Next}, err
		},
		csv: func(ctx context.Context, c *client.Client) (io.ReadCloser, error) {
			return c.ListCoursesCSV(ctx, client.ListCoursesCSVQuery{Show: show})
		},
		columns: a.columns("KURSUS|MULAI|SAMPAI|TEMPAT|KOSONG|ID", "COURSE|FROM|UNTIL|PLACES|FREE|ID"),
		row: func(v client.CourseView) []string {
			return []string{v.Name, v.From, v.Until, number(v.Places), number(v.Free), v.ID}
		},
	}.command(a, "list", a.t("Daftar kursus", "List courses"))
	cmd.Flags().StringVar(&show, "show", "", "rencana, berjalan, selesai")
	return cmd
}

// findCourse takes the ID of a course, or the name of one that is not over.
func (a *app) findCourse(ctx context.Context, c *client.Client, ref string) (client.CourseView, error) {
	if !isID(ref) {
		list, err := c.ListCourses(ctx, client.ListCoursesQuery{})
		named := slices.DeleteFunc(list.Items, func(v client.CourseView) bool { return !strings.EqualFold(v.Name, ref) })
		v, unknown := onlyMatch(a, named, "course")
		if err := cmp.Or(err, unknown); err != nil {
			return v, err
		}
		ref = v.ID
	}
	return c.GetCourse(ctx, ref)
}

func (a *app) showCourse(v client.CourseView, err error) error {
	if err != nil {
		return err
	}
	pairs := []string{
		a.t("kursus", "course"), v.Name,
		a.t("masa", "period"), v.From + " – " + v.Until,
		a.t("kosong", "free"), number(v.Free) + "/" + number(v.Places),
	}
	for _, p := range v.Participants {
		pairs = append(pairs, p.Number, p.Name+", "+p.State)
	}
	return a.facts(v, pairs...)
}

func (a *app) courseFlags(cmd *cobra.Command, in *client.CourseDetails) *cobra.Command {
	cmd.Flags().StringVar(&in.Trade, "trade", "", "menjahit, otomotif, barista, ..., lainnya")
	cmd.Flags().StringVar(&in.From, "from", "", a.t("hari pertama", "first day"))
	cmd.Flags().StringVar(&in.Until, "until", "", a.t("hari terakhir", "last day"))
	cmd.Flags().IntVar(&in.Places, "places", 0, a.t("jumlah tempat", "number of places"))
	cmd.Flags().StringVar(&in.Instructor, "instructor", "", a.t("nama instruktur", "name of the instructor"))
	return cmd
}

func (a *app) courseAdd() *cobra.Command {
	var in client.CourseDetails
	return a.courseFlags(a.signedInVerb("add NAME", a.t("Buka kursus", "Open a course"),
		func(ctx context.Context, c *client.Client, args []string) error {
			in.Name = args[0]
			return a.showCourse(c.AddCourse(ctx, in))
		}), &in)
}

func (a *app) courseChange() *cobra.Command {
	var in client.CourseDetails
	cmd := a.signedInVerb("change COURSE", a.t("Ubah atau batalkan kursus", "Change or cancel a course"),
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
	cmd.Flags().StringVar(&in.Name, "name", "", a.t("nama baru", "a new name"))
	cmd.Flags().BoolVar(&in.Cancelled, "cancel", false, a.t("kursus tidak jadi", "the course does not take place"))
	return a.courseFlags(cmd, &in)
}

func (a *app) courseShow() *cobra.Command {
	var asCSV bool
	cmd := a.signedInVerb("show COURSE", a.t("Satu kursus dengan pesertanya", "One course with its participants"),
		func(ctx context.Context, c *client.Client, args []string) error {
			v, err := a.findCourse(ctx, c, args[0])
			if err == nil && asCSV {
				return a.printFile(c.ListParticipantsCSV(ctx, v.ID))
			}
			return a.showCourse(v, err)
		})
	cmd.Flags().BoolVar(&asCSV, "csv", false, a.t("daftar peserta sebagai CSV, tanpa nama", "the class list as CSV, without names"))
	return cmd
}

func (a *app) courseEnrol() *cobra.Command {
	var in client.Participation
	short := a.t("Daftarkan peserta, atau catat hasilnya", "Enrol a person, or record their result")
	cmd := a.signedInVerb("enrol COURSE CASE", short, func(ctx context.Context, c *client.Client, args []string) error {
		v, err := a.findCourse(ctx, c, args[0])
		if err != nil {
			return err
		}
		id, err := a.caseID(ctx, c, args[1])
		if err != nil {
			return err
		}
		return a.showCourse(c.SetParticipant(ctx, id, v.ID, in))
	})
	cmd.Flags().StringVar(&in.State, "state", "", "lulus, bekerja, usaha, berhenti")
	return cmd
}
