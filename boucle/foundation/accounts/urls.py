"""Routes under /account/: ours, then django-allauth's."""

from django.urls import URLPattern, URLResolver, include, path

from boucle.foundation.accounts.views import administrator, invitations, links, members, profile, second_factor, sign_in

account_patterns: list[URLPattern] = [
    path("", profile.account_detail, name="account"),
    path("name/", profile.edit_profile, name="name"),
    path("absence/", profile.edit_absence, name="absence"),
    path("delete/", profile.delete_account, name="delete"),
    path("people/", members.member_list, name="people"),
    path("people/<int:number>/", members.edit_scope, name="scope"),
    path("people/<int:number>/second-factor/", second_factor.reset_second_factor, name="reset_factor"),
    path("invite/", invitations.create_invitation, name="invite"),
    path("invitation/<int:number>/withdraw/", members.withdraw_invitation, name="withdraw_invitation"),
    path("invitation/<int:number>/resend/", members.resend_invitation, name="resend_invitation"),
    path("invitation/<str:secret>/", invitations.invitation_detail, name="invitation"),
    path("link/<str:secret>/", links.sign_in_by_link, name="link"),
]

urlpatterns: list[URLPattern | URLResolver] = [
    path("", include((account_patterns, "accounts"))),
    path("logout/", sign_in.SignOutView.as_view(), name="account_logout"),
    path("password/set/", administrator.set_first_password),
    path("oidc/<str:provider_id>/login/", sign_in.start_single_sign_on),
    path("oidc/<str:provider_id>/login/callback/", sign_in.finish_single_sign_on),
    path("", include("allauth.urls")),
]
