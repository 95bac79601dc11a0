package workshopui

import (
	"context"

	"serasi/node/care/workshop"
	"serasi/node/domain"
	"serasi/node/web"
)

// ForMenu is the workshop as the frame of the pages asks it.
func ForMenu(service *workshop.Service) web.Workshop { return menuSource{service} }

type menuSource struct{ service *workshop.Service }

func (m menuSource) MakesAnything(ctx context.Context, by domain.Actor) bool {
	promises, err := m.service.Promises(ctx, by)
	return err == nil && len(promises.Items) > 0
}
