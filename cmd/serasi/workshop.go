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

func (a *app) deviceVerb() *cobra.Command {
	return a.group("device", a.t("Bengkel: alat bantu semua kasus", "The workshop: the assistive devices of all cases"),
		a.deviceList(), a.deviceAsk(), a.deviceShow(), a.deviceChange(), a.deviceOrder(), a.devicePromise())
}

func (a *app) deviceList() *cobra.Command {
	var show string
	cmd := listVerb[client.Device]{
		page: func(ctx context.Context, c *client.Client, cursor string) (client.Page[client.Device], error) {
			list, err := c.ListDevices(ctx, client.ListDevicesQuery{Show: show, Cursor: cursor})
			return client.Page[client.Device]{Items: list.Items, Next: list.Next}, err
		},
		csv: func(ctx context.Context, c *client.Client) (io.ReadCloser, error) {
			return c.ListDevicesCSV(ctx, client.ListDevicesCSVQuery{Show: show})
		},
		columns: a.columns("KODE|UNTUK|ALAT|LANGKAH|DIMINTA|JANJI", "REFERENCE|FOR|DEVICE|STEP|ASKED|PROMISED"),
		row: func(d client.Device) []string {
			return []string{d.Reference, cmp.Or(d.Name, d.For), d.Device, d.Step, d.Asked, d.Due}
		},
	}.command(a, "list", a.t("Daftar alat, yang paling lama menunggu dahulu", "List devices, the longest wait first"))
	cmd.Flags().StringVar(&show, "show", "", a.t("langkah, alat, ", "a step, a device, ")+"terlambat, pesanan, dipesan")
	return cmd
}

// findDevice takes the ID of a device, or the reference of one that is on the list.
func (a *app) findDevice(ctx context.Context, c *client.Client, ref string) (client.Device, error) {
	if isID(ref) {
		return c.GetDevice(ctx, ref)
	}
	var found []client.Device
	for _, show := range []string{"", "diserahkan", "batal"} {
		for q, more := (client.ListDevicesQuery{Show: show}), true; more; more = q.Cursor != "" {
			list, err := c.ListDevices(ctx, q)
			if err != nil {
				return client.Device{}, err
			}
			isOther := func(d client.Device) bool { return !strings.EqualFold(d.Reference, ref) }
			found, q.Cursor = append(found, slices.DeleteFunc(list.Items, isOther)...), list.Next
		}
	}
	return onlyMatch(a, found, "device")
}

// onlyMatch returns the one record that a short name stands for.
func onlyMatch[T any](a *app, found []T, noun string) (none T, _ error) {
	if len(found) == 1 {
		return found[0], nil
	}
	return none, &failure{
		code:  exitFailed,
		words: a.t("tidak ada yang bernama itu, atau ada beberapa", "nothing has that name, or several have"),
		hint:  a.t("Lihat: ", "See: ") + a.command(noun, "list", "--json"),
	}
}

func (a *app) showDevice(d client.Device, err error) error {
	if err != nil {
		return err
	}
	return a.facts(d,
		a.t("kode", "reference"), d.Reference,
		a.t("untuk", "for"), cmp.Or(d.Name, d.For),
		a.t("alat", "device"), d.Device,
		a.t("langkah", "step"), d.Step,
		a.t("diminta", "asked"), d.Asked,
		a.t("diukur", "measured"), d.Measured,
		a.t("dibuat", "made"), d.Made,
		a.t("dicoba", "fitted"), d.Fitted,
		a.t("selesai", "ended"), d.Ended,
		a.t("dijanjikan", "promised"), d.Due,
		a.t("janji temu", "appointment"), strings.TrimSpace(d.Appointment+" "+d.Hour),
		a.t("ukuran", "measures"), d.Measures,
		a.t("catatan", "note"), d.Note,
		a.t("pesanan", "order"), strings.TrimSpace(d.Order.Balai+" "+d.Order.State))
}

func (a *app) deviceShow() *cobra.Command {
	return a.signedInVerb("show REF", a.t("Satu alat, dengan tanggal tiap langkah", "One device, with the day of each step"),
		func(ctx context.Context, c *client.Client, args []string) error {
			return a.showDevice(a.findDevice(ctx, c, args[0]))
		})
}

func (a *app) deviceAsk() *cobra.Command {
	var in client.DeviceRequest
	cmd := a.signedInVerb("ask CASE DEVICE", a.t("Minta alat, misalnya kursi_roda", "Ask for a device, such as kursi_roda"),
		func(ctx context.Context, c *client.Client, args []string) error {
			id, err := a.caseID(ctx, c, args[0])
			if err != nil {
				return err
			}
			in.Device = args[1]
			return a.showDevice(c.AskDevice(ctx, id, in))
		})
	cmd.Flags().StringVar(&in.Measures, "measures", "", a.t("ukuran, tanpa nama", "measures, without a name"))
	cmd.Flags().StringVar(&in.To, "to", "", a.t("pesan di balai ini", "order it from this balai"))
	cmd.Flags().StringVar(&in.Day, "day", "", a.t("tanggal diminta, bila bukan hari ini", "when it was asked for, if not today"))
	return cmd
}

func (a *app) deviceChange() *cobra.Command {
	var in client.DeviceChange
	cmd := a.signedInVerb("change REF", a.t("Catat langkah, janji, atau ukuran", "Record a step, a date or the measures"),
		func(ctx context.Context, c *client.Client, args []string) error {
			d, err := a.findDevice(ctx, c, args[0])
			if err != nil {
				return err
			}
			return a.showDevice(c.ChangeDevice(ctx, d.ID, d.Version, in))
		})
	flags := cmd.Flags()
	flags.StringVar(&in.Step, "step", "", "diukur, dibuat, dicoba, diserahkan, batal")
	flags.StringVar(&in.Day, "day", "", a.t("tanggal langkah, bila bukan hari ini", "day of the step, if not today"))
	flags.StringVar(&in.Hour, "hour", "", a.t("jam janji temu", "hour of the appointment"))
	flags.Func("appointment", a.t("tanggal ukur atau coba", "day of measuring or fitting"), pointTo(&in.Appointment))
	flags.Func("promised", a.t("tanggal serah", "day of delivery"), pointTo(&in.Promised))
	flags.Func("measures", a.t("ukuran, tanpa nama", "measures, without a name"), pointTo(&in.Measures))
	flags.Func("note", a.t("catatan, atau alasan batal", "a note, or why it is cancelled"), pointTo(&in.Note))
	return cmd
}

// pointTo serves a flag whose empty value differs from leaving it out.
func pointTo(field **string) func(string) error {
	return func(value string) error {
		*field = &value
		return nil
	}
}

func (a *app) deviceOrder() *cobra.Command {
	var in client.OrderRequest
	short := a.t("Pesan di balai lain; kode sendiri menarik pesanan", "Order from another balai; our own code withdraws the order")
	cmd := a.signedInVerb("order REF BALAI", short, func(ctx context.Context, c *client.Client, args []string) error {
		d, err := a.findDevice(ctx, c, args[0])
		if err != nil {
			return err
		}
		in.To = args[1]
		return a.showDevice(c.OrderDevice(ctx, d.ID, d.Version, in))
	})
	cmd.Flags().Func("measures", a.t("ukuran baru", "new measures"), pointTo(&in.Measures))
	return cmd
}

func (a *app) devicePromise() *cobra.Command {
	var days int
	short := a.t("Umumkan bahwa bengkel membuat alat ini", "Announce that the workshop makes this device")
	cmd := a.signedInVerb("promise DEVICE", short, func(ctx context.Context, c *client.Client, args []string) error {
		p, err := c.GetPromises(ctx)
		if err != nil {
			return err
		}
		if p.Items = slices.DeleteFunc(p.Items, func(x client.Promise) bool { return x.Device == args[0] }); days != 0 {
			p.Items = append(p.Items, client.Promise{Device: args[0], Days: days})
		}
		if p, err = c.SetPromises(ctx, p.Version, p); err != nil {
			return err
		}
		var rows [][]string
		for _, promise := range p.Items {
			rows = append(rows, []string{promise.Device, number(promise.Days)})
		}
		return a.show(p, a.columns("ALAT|HARI", "DEVICE|DAYS"), rows)
	})
	cmd.Flags().IntVar(&days, "days", 30, a.t("lama pembuatan; 0: tidak dibuat lagi", "how long it takes; 0: no longer made"))
	return cmd
}
