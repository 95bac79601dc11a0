package main

import (
	"context"
	"net/netip"

	"serasi/node/client"
)

// publicAddress lies 1000 above the port for staff, or is any free port.
func (d *demo) publicAddress(n *demoNode) string {
	if d.program != nil { // an earlier release does not know the setting
		return ""
	}
	if staff, err := netip.ParseAddrPort(n.People); err == nil && d.port != 0 && free(int(staff.Port())+1000) {
		return loopback(int(staff.Port()) + 1000)
	}
	return loopback(0)
}

// openPublicPorts has each head switch the public port on, and notes where it answers.
func (d *demo) openPublicPorts(ctx context.Context) error {
	if d.program != nil {
		return nil
	}
	return inParallel(d.state.Nodes, func(n *demoNode) error {
		port, err := d.as(n.Code, head).SwitchPublicPort(ctx, client.PortSwitchBody{On: true})
		n.public = port.Address
		return err
	})
}
