package demo

import (
	"serasi/node/client"
)

// playWorkshop fills the workshop of Surakarta, some courses and the checks of two sites.
func (s *diaryPlayer) playWorkshop() error {
	var threads [][]entry
	if err := readTestdata("people/workshop.json", &threads); err != nil {
		return err
	}
	if err := s.play(threads); err != nil {
		return err
	}
	c := s.Session(s.State.Nodes[0].Code, Head)
	return s.until(s.ctx, "the order of Gowa", func() (bool, error) {
		list, err := c.ListDevices(s.ctx, client.ListDevicesQuery{Show: "pesanan"})
		for _, d := range list.Items {
			_, err = c.ChangeDevice(s.ctx, d.ID, d.Version, client.DeviceChange{Step: "diukur", Note: new("Ukuran lengkap")})
		}
		return len(list.Items) > 0, err
	})
}
