"""Submit a form without rendering the next page, unless the test reads it."""


def post_form(client, url, data, *, follow):
    response = client.post(url, data, follow=follow)
    client.cookies.pop("messages", None)  # an unread confirmation could satisfy an assertion about a later page
    return response
