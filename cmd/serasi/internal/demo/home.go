package demo

import (
	"cmp"
	"context"
	"net/netip"
	"time"

	"serasi/cmd/serasi/internal/cli/poll"
	"serasi/node/client"
)

// publicAddress lies 1000 above the port for staff, or is any free port.
func (d *Cluster) publicAddress(n *Node) string {
	if d.program != nil {
		return ""
	}
	staff, err := netip.ParseAddrPort(n.People)
	port := int(staff.Port())
	asked := err == nil && d.Port != 0 && port >= d.Port && port < d.Port+1000
	if asked && PortIsFree(port+1000) { // the port above a random one may belong to a node that has yet to start
		return Loopback(port + 1000)
	}
	return Loopback(0)
}

// OpenPublicPorts has each head switch the public port on, and notes where it answers.
func (d *Cluster) OpenPublicPorts(ctx context.Context) error {
	if d.program != nil {
		return nil
	}
	return poll.InParallel(d.State.Nodes, func(n *Node) error {
		port, err := d.As(n.Code, Head).SwitchPublicPort(ctx, client.PortSwitchBody{On: true})
		n.Public = port.Address
		return err
	})
}

// askFromHome leaves one request at the first balai that waits, and one with an appointment to follow.
func (d *Cluster) askFromHome(ctx context.Context) error {
	if d.program != nil || d.State.HomeCode != "" {
		return nil
	}
	c := d.As(d.State.Nodes[0].Code, desk)
	_, err1 := c.TakeDownPublicRequest(ctx, client.Submission{
		Need:     "Ayah tinggal sendiri dan sudah dua kali jatuh. Kami di Solo dan tidak bisa menjaganya.",
		Age:      "older",
		Name:     "Daeng Rewa",
		Place:    "Kabupaten Gowa",
		Relation: "family",
		Asker:    "Nurhayati",
		Reach:    "0800 0000 0142",
	})
	issued, err2 := c.TakeDownPublicRequest(ctx, client.Submission{
		Need:     "Kursi rodanya sudah kekecilan, jadi tidak bisa berangkat sekolah.",
		Age:      "child",
		Place:    "Sukoharjo",
		Relation: "volunteer",
		Asker:    "Bu Marni",
		Reach:    "0800 0000 0177",
	})
	r, err3 := c.GetPublicRequest(ctx, issued.ID)
	if err := cmp.Or(err1, err2, err3); err != nil {
		return err
	}
	reply := client.WriteBack{Text: "Tolong bawa kursi roda yang lama, supaya bisa kami ukur."}
	reply.Appointment = client.Appointment{Day: r.Due.Format(time.DateOnly), Time: "09:00"}
	if _, err := c.ReplyToPublicRequest(ctx, r.ID, r.Version, reply); err != nil {
		return err
	}
	if err := d.daughterAsks(ctx); err != nil {
		return err
	}
	if err := d.sistersLoseEachOther(ctx); err != nil {
		return err
	}
	d.State.HomeCode = issued.Code
	return d.save()
}
