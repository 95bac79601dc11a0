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

func (a Commands) DeviceCommand() *cobra.Command {
	return a.Group("device", a.T("Bengkel: alat bantu semua kasus", "The workshop: the assistive devices of all cases"),
		a.deviceList(), a.deviceAsk(), a.deviceShow(), a.deviceChange(), a.deviceOrder(), a.devicePromise())
}

func (a Commands) deviceList() *cobra.Command {
	var show string
	cmd := cli.List[client.Device]{
		Page: func(ctx context.Context, c *client.Client, cursor string) (client.Page[client.Device], error) {
			list, err := c.ListDevices(ctx, client.ListDevicesQuery{Show: show, Cursor: cursor})
			return client.Page[client.Device]{Items: list.Items, Next: list.Next}, err
		},
		CSV: func(ctx context.Context, c *client.Client) (io.ReadCloser, error) {
			return c.ListDevicesCSV(ctx, client.ListDevicesCSVQuery{Show: show})
		},
		Columns: a.Columns("KODE|UNTUK|ALAT|LANGKAH|DIMINTA|JANJI", "REFERENCE|FOR|DEVICE|STEP|ASKED|PROMISED"),
		Row: func(d client.Device) []string {
			return []string{d.Reference, cmp.Or(d.Name, d.For), d.Device, d.Step, d.Asked, d.Due}
		},
	}.Command(a.App, "list", a.T("Daftar alat, yang paling lama menunggu dahulu", "List devices, the longest wait first"))
	cmd.Flags().StringVar(&show, "show", "", a.T("langkah, alat, ", "a step, a device, ")+"terlambat, pesanan, dipesan")
	return cmd
}

// findDevice takes the ID of a device, or the reference of one that is on the list.
func (a Commands) findDevice(ctx context.Context, c *client.Client, ref string) (client.Device, error) {
	if cli.IsID(ref) {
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
	return cli.OnlyMatch(a.App, found, "device")
}

func (a Commands) showDevice(d client.Device, err error) error {
	if err != nil {
		return err
	}
	return a.Facts(d,
		a.T("kode", "reference"), d.Reference,
		a.T("untuk", "for"), cmp.Or(d.Name, d.For),
		a.T("alat", "device"), d.Device,
		a.T("langkah", "step"), d.Step,
		a.T("diminta", "asked"), d.Asked,
		a.T("diukur", "measured"), d.Measured,
		a.T("dibuat", "made"), d.Made,
		a.T("dicoba", "fitted"), d.Fitted,
		a.T("selesai", "ended"), d.Ended,
		a.T("dijanjikan", "promised"), d.Due,
		a.T("janji temu", "appointment"), strings.TrimSpace(d.Appointment+" "+d.Hour),
		a.T("ukuran", "measures"), d.Measures,
		a.T("catatan", "note"), d.Note,
		a.T("pesanan", "order"), strings.TrimSpace(d.Order.Balai+" "+d.Order.State))
}

func (a Commands) deviceShow() *cobra.Command {
	return a.SignedInCommand("show REF", a.T("Satu alat, dengan tanggal tiap langkah", "One device, with the day of each step"),
		func(ctx context.Context, c *client.Client, args []string) error {
			return a.showDevice(a.findDevice(ctx, c, args[0]))
		})
}

func (a Commands) deviceAsk() *cobra.Command {
	var in client.DeviceRequest
	cmd := a.SignedInCommand("ask CASE DEVICE", a.T("Minta alat, misalnya kursi_roda", "Ask for a device, such as kursi_roda"),
		func(ctx context.Context, c *client.Client, args []string) error {
			id, err := a.CaseID(ctx, c, args[0])
			if err != nil {
				return err
			}
			in.Device = args[1]
			return a.showDevice(c.AskDevice(ctx, id, in))
		})
	cmd.Flags().StringVar(&in.Measures, "measures", "", a.T("ukuran, tanpa nama", "measures, without a name"))
	cmd.Flags().StringVar(&in.To, "to", "", a.T("pesan di balai ini", "order it from this balai"))
	cmd.Flags().StringVar(&in.Day, "day", "", a.T("tanggal diminta, bila bukan hari ini", "when it was asked for, if not today"))
	return cmd
}

func (a Commands) deviceChange() *cobra.Command {
	var in client.DeviceChange
	cmd := a.SignedInCommand("change REF", a.T("Catat langkah, janji, atau ukuran", "Record a step, a date or the measures"),
		func(ctx context.Context, c *client.Client, args []string) error {
			d, err := a.findDevice(ctx, c, args[0])
			if err != nil {
				return err
			}
			return a.showDevice(c.ChangeDevice(ctx, d.ID, d.Version, in))
		})
	flags := cmd.Flags()
	flags.StringVar(&in.Step, "step", "", "diukur, dibuat, dicoba, diserahkan, batal")
	flags.StringVar(&in.Day, "day", "", a.T("tanggal langkah, bila bukan hari ini", "day of the step, if not today"))
	flags.StringVar(&in.Hour, "hour", "", a.T("jam janji temu", "hour of the appointment"))
	flags.Func("appointment", a.T("tanggal ukur atau coba", "day of measuring or fitting"), pointTo(&in.Appointment))
	flags.Func("promised", a.T("tanggal serah", "day of delivery"), pointTo(&in.Promised))
	flags.Func("measures", a.T("ukuran, tanpa nama", "measures, without a name"), pointTo(&in.Measures))
	flags.Func("note", a.T("catatan, atau alasan batal", "a note, or why it is cancelled"), pointTo(&in.Note))
	return cmd
}

// pointTo serves a flag whose empty value differs from leaving it out.
func pointTo(field **string) func(string) error {
	return func(value string) error {
		*field = &value
		return nil
	}
}

func (a Commands) deviceOrder() *cobra.Command {
	var in client.OrderRequest
	short := a.T("Pesan di balai lain; kode sendiri menarik pesanan", "Order from another balai; our own code withdraws the order")
	cmd := a.SignedInCommand("order REF BALAI", short, func(ctx context.Context, c *client.Client, args []string) error {
		d, err := a.findDevice(ctx, c, args[0])
		if err != nil {
			return err
		}
		in.To = args[1]
		return a.showDevice(c.OrderDevice(ctx, d.ID, d.Version, in))
	})
	cmd.Flags().Func("measures", a.T("ukuran baru", "new measures"), pointTo(&in.Measures))
	return cmd
}

func (a Commands) devicePromise() *cobra.Command {
	var days int
	short := a.T("Umumkan bahwa bengkel membuat alat ini", "Announce that the workshop makes this device")
	cmd := a.SignedInCommand("promise DEVICE", short, func(ctx context.Context, c *client.Client, args []string) error {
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
			rows = append(rows, []string{promise.Device, format.Number(promise.Days)})
		}
		return a.Show(p, a.Columns("ALAT|HARI", "DEVICE|DAYS"), rows)
	})
	cmd.Flags().IntVar(&days, "days", 30, a.T("lama pembuatan; 0: tidak dibuat lagi", "how long it takes; 0: no longer made"))
	return cmd
}
